package dev.heddle.requests.document;

/** The character with which some editors begin a file in UTF-8. Gson skips it by itself. */
public final class ByteOrderMark {
    private ByteOrderMark() {}

    /** Returns a file's text without the mark. */
    public static String strip(String text) {
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }
}
