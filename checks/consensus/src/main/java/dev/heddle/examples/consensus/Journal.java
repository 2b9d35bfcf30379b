package dev.heddle.examples.consensus;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;

/** An append-only file of records with checksums, for libraries that bring no store in pure Java. */
final class Journal {
    private static final int HEADER_BYTES = 2 * Integer.BYTES;

    /** The records that the file had when it was opened. */
    final List<byte[]> found = new ArrayList<>();
    private final FileChannel file;
    private final ByteArrayOutputStream unsynced = new ByteArrayOutputStream();

    /** Opens or creates a file, and cuts off a torn end. */
    Journal(Path path) throws IOException {
        Files.createDirectories(path.getParent());
        file = FileChannel.open(path, CREATE, WRITE);
        ByteBuffer all = ByteBuffer.wrap(Files.readAllBytes(path));
        int intactBytes = 0;
        while (all.remaining() >= HEADER_BYTES) {
            int length = all.getInt();
            int checksum = all.getInt();
            if (length <= 0 || length > all.remaining()) {
                break;
            }
            byte[] record = new byte[length];
            all.get(record);
            if (checksumOf(record) != checksum) {
                break;
            }
            found.add(record);
            intactBytes = all.position();
        }
        file.truncate(intactBytes).position(intactBytes).force(true);
    }

    synchronized void add(byte[] record) {
        unsynced.writeBytes(ByteBuffer.allocate(HEADER_BYTES + record.length).putInt(record.length)
                .putInt(checksumOf(record)).put(record).array());
    }

    synchronized void sync() throws IOException {
        if (unsynced.size() > 0) {
            file.write(ByteBuffer.wrap(unsynced.toByteArray()));
            unsynced.reset();
            file.force(false);
        }
    }

    private static int checksumOf(byte[] record) {
        CRC32 checksum = new CRC32();
        checksum.update(record);
        return (int) checksum.getValue();
    }
}
