package dev.heddle.requests.convert;

import java.util.regex.Pattern;

/** A search for a document's regular expression, which may otherwise backtrack for years. */
final class LimitedMatch implements CharSequence {
    private static final int MAX_READS = 200_000;

    private final String text;
    private int reads;

    private LimitedMatch(String text) {
        this.text = text;
    }

    /** Returns true if a match is found within a fixed amount of work. */
    static boolean find(Pattern pattern, String text) {
        try {
            return pattern.matcher(new LimitedMatch(text)).find();
        } catch (IllegalStateException | StackOverflowError tooMuchWork) {
            return false;
        }
    }

    @Override
    public char charAt(int index) {
        reads++;
        if (reads > MAX_READS) {
            throw new IllegalStateException("too much backtracking");
        }
        return text.charAt(index);
    }

    @Override
    public int length() {
        return text.length();
    }

    @Override
    public CharSequence subSequence(int start, int end) {
        return text.subSequence(start, end);
    }

    @Override
    public String toString() {
        return text;
    }
}
