package dev.heddle.conformance.akka.semantics;

import static java.nio.channels.FileChannel.MapMode.READ_WRITE;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.heddle.conformance.Allows;
import dev.heddle.conformance.akka.Host;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;

/** The bytes that mappings and channels see. A sync changes only what is durable. */
final class MappedFiles {
    private static final int PAGE_BYTES = 4096;

    private MappedFiles() {}

    private static FileChannel temporaryFile() throws IOException {
        return FileChannel.open(Files.createTempFile("mapped", null), READ, WRITE, DELETE_ON_CLOSE);
    }

    private static byte byteAt(FileChannel file, long position) throws IOException {
        ByteBuffer one = ByteBuffer.allocate(1);
        file.read(one, position);
        return one.get(0);
    }

    @Allows("1 2")
    static Object forcingARangeKeepsOtherPages(Host host) throws Exception {
        try (FileChannel file = temporaryFile()) {
            MappedByteBuffer memory = file.map(READ_WRITE, 0, 3 * PAGE_BYTES);
            memory.put(0, (byte) 1).put(2 * PAGE_BYTES, (byte) 2);
            memory.force(0, 1);
            return byteAt(file, 0) + " " + byteAt(file, 2 * PAGE_BYTES);
        }
    }

    @Allows("1 2 0")
    static Object overlappingMappingsShareTheirPages(Host host) throws Exception {
        try (FileChannel file = temporaryFile()) {
            file.write(ByteBuffer.wrap(new byte[] {1}), 0);
            file.map(READ_WRITE, PAGE_BYTES + 1, 1).put((byte) 2);
            MappedByteBuffer whole = file.map(READ_WRITE, 0, 3 * PAGE_BYTES);
            return whole.get(0) + " " + whole.get(PAGE_BYTES + 1) + " " + whole.get(2 * PAGE_BYTES);
        }
    }

    @Allows("1 0 0")
    static Object truncatedPagesComeBackAsZeros(Host host) throws Exception {
        try (FileChannel file = temporaryFile()) {
            MappedByteBuffer memory = file.map(READ_WRITE, 0, 3 * PAGE_BYTES);
            memory.put(0, (byte) 1).put(1, (byte) 2).put(2 * PAGE_BYTES, (byte) 3);
            memory.force();
            MappedByteBuffer again = file.truncate(1).map(READ_WRITE, 0, 3 * PAGE_BYTES);
            return again.get(0) + " " + again.get(1) + " " + again.get(2 * PAGE_BYTES);
        }
    }
}
