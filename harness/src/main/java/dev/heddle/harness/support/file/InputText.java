package dev.heddle.harness.support.file;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * The one place that turns a user's file into text. A file is UTF-8, unless a byte order mark says that it is UTF-16.
 * The text has no such mark, and keeps the file's line breaks.
 */
public final class InputText {
    private static final int MIB = 1 << 20;
    /** The bytes of heap that are set aside for each byte of a file, because a parser makes many small objects. */
    private static final int HEAP_PER_BYTE = 16;
    private static final byte[] UTF_8_MARK = {(byte) 0xef, (byte) 0xbb, (byte) 0xbf};
    private static final byte[] BIG_ENDIAN_MARK = {(byte) 0xfe, (byte) 0xff};
    private static final byte[] LITTLE_ENDIAN_MARK = {(byte) 0xff, (byte) 0xfe};

    private InputText() {}

    /**
     * Returns the text of a file.
     *
     * @throws InputTextException if the file is too large, or is not text
     */
    public static String read(Path file, int maxMebibytes) throws IOException {
        return read(file, file.toString(), maxMebibytes);
    }

    /** @param name the file's name in messages */
    public static String read(Path file, String name, int maxMebibytes) throws IOException {
        return decode(readBytes(file, name, maxMebibytes), name);
    }

    /** Returns the text of a stream, such as a resource, and leaves it open. */
    public static String read(InputStream in, String name, int maxMebibytes) throws IOException {
        return decode(readBytes(in, name, maxMebibytes), name);
    }

    /** @throws InputTextException if the file is too large */
    public static byte[] readBytes(Path file, String name, int maxMebibytes) throws IOException {
        requireSize(Files.size(file), name, maxMebibytes, Runtime.getRuntime().maxMemory());
        try (InputStream in = Files.newInputStream(file)) {
            return readBytes(in, name, maxMebibytes);
        }
    }

    /** @throws InputTextException if the stream is too long */
    public static byte[] readBytes(InputStream in, String name, int maxMebibytes) throws IOException {
        long heap = Runtime.getRuntime().maxMemory();
        long limit = Math.min((long) maxMebibytes * MIB, heap / HEAP_PER_BYTE);
        byte[] bytes = in.readNBytes(Math.toIntExact(limit + 1));
        requireSize(bytes.length, name, maxMebibytes, heap);
        return bytes;
    }

    /** Returns the text of a file's content. */
    public static String decode(byte[] bytes, String name) throws InputTextException {
        String text = decode(bytes, withoutMark(bytes), charsetOf(bytes), name);
        int nul = text.indexOf('\0');
        if (nul >= 0) {
            throw new InputTextException(name, lineAfter(text.substring(0, nul)), "unexpected NUL byte, as in a binary"
                    + " file or in UTF-16 without a byte order mark; save the file as UTF-8");
        }
        return text;
    }

    /** Returns a text whose UTF-8 encoding is exactly the given bytes, with any byte order mark or NUL. */
    public static String decodeVerbatim(byte[] bytes, String name) throws InputTextException {
        return decode(bytes, ByteBuffer.wrap(bytes), StandardCharsets.UTF_8, name);
    }

    private static String decode(byte[] bytes, ByteBuffer in, Charset charset, String name) throws InputTextException {
        try {
            return charset.newDecoder().decode(in).toString();
        } catch (CharacterCodingException e) {
            throw new InputTextException(name, lineAfter(new String(bytes, 0, in.position(), charset)),
                    "the byte 0x%02x is not valid %s; save the file as UTF-8".formatted(bytes[in.position()], charset));
        }
    }

    /**
     * Returns the beginning of any file, only to recognize its kind. Invalid bytes become U+FFFD, so that a damaged
     * file is still recognized, and is then refused by {@link #read(Path, int)}.
     */
    public static String beginning(Path file, int maxBytes) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(maxBytes);
            return charsetOf(bytes).decode(withoutMark(bytes)).toString();
        }
    }

    /** Returns the bytes of a text, with the encoding and the byte order mark of a file's former content. */
    public static byte[] encodeLike(byte[] former, String text) {
        if (startsWith(former, LITTLE_ENDIAN_MARK)) {
            return ("\uFEFF" + text).getBytes(StandardCharsets.UTF_16LE);
        }
        return (startsWith(former, UTF_8_MARK) ? "\uFEFF" + text : text).getBytes(charsetOf(former));
    }

    static void requireSize(long bytes, String name, int maxMebibytes, long heapBytes) throws InputTextException {
        if (bytes > (long) maxMebibytes * MIB) {
            throw new InputTextException(
                    name, "the file is larger than the limit of " + maxMebibytes + " MiB; shorten or split it");
        }
        if (bytes > heapBytes / HEAP_PER_BYTE) {
            throw new InputTextException(name, "the file is too large for a heap of " + heapBytes / MIB
                    + " MiB; shorten it, or raise -Xmx above " + Math.ceilDiv(bytes * HEAP_PER_BYTE, MIB) + "m");
        }
    }

    private static Charset charsetOf(byte[] bytes) {
        boolean isUtf16 = startsWith(bytes, BIG_ENDIAN_MARK) || startsWith(bytes, LITTLE_ENDIAN_MARK);
        return isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
    }

    /** Skips the mark of UTF-8. The decoder for UTF-16 reads its own. */
    private static ByteBuffer withoutMark(byte[] bytes) {
        return ByteBuffer.wrap(bytes).position(startsWith(bytes, UTF_8_MARK) ? UTF_8_MARK.length : 0);
    }

    private static boolean startsWith(byte[] bytes, byte[] mark) {
        return bytes.length >= mark.length && Arrays.equals(bytes, 0, mark.length, mark, 0, mark.length);
    }

    /** Returns the 1-based line of the character that follows a text. */
    private static long lineAfter(String before) {
        return (before + "?").lines().count();
    }
}
