package dev.heddle.jvm.tls;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.stream.Stream;

/** The part of ASN.1's Distinguished Encoding Rules (ITU-T X.690) that a certificate needs. */
final class Der {
    static final int BOOLEAN = 0x01;
    static final int INTEGER = 0x02;
    static final int BIT_STRING = 0x03;
    static final int OCTET_STRING = 0x04;
    static final int UTF8_STRING = 0x0C;
    static final int UTC_TIME = 0x17;
    static final int GENERALIZED_TIME = 0x18;
    static final int SET = 0x31;
    private static final int OBJECT_ID = 0x06;
    private static final int SEQUENCE = 0x30;

    private Der() {}

    /** Encodes a tagged value. Its contents must be smaller than 64 KiB. */
    static byte[] value(int tag, byte[]... contents) {
        int length = Stream.of(contents).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        out.writeBytes(encodeLength(length));
        Stream.of(contents).forEach(out::writeBytes);
        return out.toByteArray();
    }

    /** Encodes a length. From 128 on, the first byte holds the number of bytes that follow. */
    private static byte[] encodeLength(int length) {
        if (length < 0x80) {
            return new byte[] {(byte) length};
        }
        if (length < 0x100) {
            return new byte[] {(byte) 0x81, (byte) length};
        }
        return new byte[] {(byte) 0x82, (byte) (length >> 8), (byte) length};
    }

    static byte[] sequence(byte[]... elements) {
        return value(SEQUENCE, elements);
    }

    static byte[] text(int tag, String text) {
        return value(tag, text.getBytes(StandardCharsets.UTF_8));
    }

    /** @param hex the encoded arcs */
    static byte[] objectId(String hex) {
        return value(OBJECT_ID, HexFormat.of().parseHex(hex));
    }
}
