package dev.heddle.loading;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * A 64-bit checksum: CRC-32 and CRC-32C, which processors compute as fast as they read memory. It detects changes, but
 * does not protect against tampering.
 */
final class Checksum {

    private final CRC32 first = new CRC32();
    private final CRC32C second = new CRC32C();

    Checksum add(String text) {
        return add(text.getBytes(StandardCharsets.UTF_8));
    }

    Checksum add(byte[] bytes) {
        update(bytes, bytes.length);
        return add(bytes.length);
    }

    /** Adds the content of a jar, or the names and contents of a directory's classes. */
    Checksum add(ClassPathEntry entry) {
        if (entry instanceof ClassPathEntry.Directory directory) {
            directory.content().forEach((name, bytes) -> add(name).add(bytes));
            return add("end of directory");
        }
        return add(entry.path());
    }

    private Checksum add(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] buffer = new byte[1 << 16];
            long size = 0;
            for (int length = in.read(buffer); length > 0; length = in.read(buffer)) {
                update(buffer, length);
                size += length;
            }
            return add(size);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void update(byte[] bytes, int length) {
        first.update(bytes, 0, length);
        second.update(bytes, 0, length);
    }

    /** Adds a number. All other inputs are followed by their length, so that their boundaries affect the checksum. */
    Checksum add(long number) {
        for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
            first.update((int) (number >> shift));
            second.update((int) (number >> shift));
        }
        return this;
    }

    long value() {
        return first.getValue() << Integer.SIZE | second.getValue();
    }

    @Override
    public String toString() {
        return HexFormat.of().toHexDigits(value());
    }
}
