package dev.heddle.loading;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.CRC32C;

/**
 * Woven classes, kept in one file between runs.
 *
 * <p>Each class is appended as soon as it is known, by a single write with a checksum. So several processes can use the
 * file at once without a lock, and a process may end at any moment. A file with damaged or repeated records is replaced
 * by a clean copy. If the file cannot be used, the archive is held in memory only.
 */
final class ClassArchive {

    /**
     * The bytes of a class, as a slice of a larger array.
     *
     * @param source the position on the class path of the entry that holds the original, or {@code GENERATED}
     */
    record Stored(int source, byte[] buffer, int offset, int length) {

        /** The source of a class that is not on the class path. */
        static final int GENERATED = -1;

        byte[] bytes() {
            return Arrays.copyOfRange(buffer, offset, offset + length);
        }

        boolean isGenerated() {
            return source == GENERATED;
        }
    }

    private static final int HEADER = 2 * Integer.BYTES;

    private final Path file;
    private final Map<String, Stored> classes = new ConcurrentHashMap<>();

    private ClassArchive(Path file) {
        this.file = file;
    }

    /** Returns the classes of a file, or an archive in memory if the file is null. */
    static ClassArchive open(Path file) {
        ClassArchive archive = new ClassArchive(file);
        if (file != null && Files.exists(file)) {
            try {
                archive.read(ByteBuffer.wrap(Files.readAllBytes(file)));
            } catch (IOException e) {
                // Keep the classes that could be read; the others are woven again.
                return archive;
            }
        }
        return archive;
    }

    private void read(ByteBuffer records) throws IOException {
        int count = 0;
        int valid = 0;
        while (records.remaining() > HEADER) {
            int length = records.getInt();
            int checksum = records.getInt();
            if (length <= 0 || length > records.remaining()
                    || checksum(records.slice(records.position(), length)) != checksum) {
                break;
            }
            int end = records.position() + length;
            byte[] name = new byte[records.getShort()];
            records.get(name);
            int source = records.getInt();
            classes.put(new String(name, StandardCharsets.UTF_8),
                    new Stored(source, records.array(), records.position(), end - records.position()));
            records.position(end);
            valid = end;
            count++;
        }
        if (valid < records.capacity() || count > classes.size()) {
            replaceFile();
        }
    }

    private void replaceFile() throws IOException {
        ByteArrayOutputStream clean = new ByteArrayOutputStream();
        classes.forEach((name, stored) -> clean.writeBytes(recordOf(name, stored)));
        Path replacement = Files.createTempFile(file.getParent(), "new", ".tmp");
        try {
            Files.write(replacement, clean.toByteArray());
            Files.move(replacement, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(replacement);
        }
    }

    /** Returns a class by its name with dots, or null. */
    Stored find(String name) {
        return classes.get(name);
    }

    boolean has(String name) {
        return classes.containsKey(name);
    }

    /** Adds an entry without content, unless it exists. */
    synchronized void mark(String name) {
        if (!has(name)) {
            add(name, Stored.GENERATED, new byte[0]);
        }
    }

    Stored add(String name, int source, byte[] bytes) {
        Stored stored = new Stored(source, bytes, 0, bytes.length);
        classes.put(name, stored);
        if (file != null) {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
                channel.write(ByteBuffer.wrap(recordOf(name, stored)));
            } catch (IOException e) {
                // The class could not be saved, so the next run weaves it again.
                return stored;
            }
        }
        return stored;
    }

    private static byte[] recordOf(String name, Stored stored) {
        byte[] encoded = name.getBytes(StandardCharsets.UTF_8);
        int length = Short.BYTES + encoded.length + Integer.BYTES + stored.length();
        ByteBuffer record = ByteBuffer.allocate(HEADER + length).position(HEADER);
        record.putShort((short) encoded.length).put(encoded);
        record.putInt(stored.source()).put(stored.buffer(), stored.offset(), stored.length());
        return record.rewind().putInt(length).putInt(checksum(record.slice(HEADER, length))).array();
    }

    private static int checksum(ByteBuffer bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes);
        return (int) checksum.getValue();
    }
}
