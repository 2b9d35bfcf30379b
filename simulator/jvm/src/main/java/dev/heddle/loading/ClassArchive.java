package dev.heddle.loading;

import dev.heddle.harness.support.file.WholeFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.zip.CRC32C;

/**
 * The woven classes of one jar or directory, kept in one file between runs. A class may have several versions, which
 * were woven on different classpaths.
 *
 * <p>Each class is appended as soon as it is known, in a single write with a checksum. So several processes can use the
 * file concurrently without a lock, and a process may end at any moment. A file with damaged, duplicate or outdated
 * records is replaced by a clean copy. If the file cannot be used, the archive is held in memory only.
 */
final class ClassArchive {

    /** The number of versions of a class that are kept. */
    static final int MAX_VERSIONS = 8;

    /** The size of a record's length and checksum, which precede its content. */
    private static final int HEADER = 2 * Integer.BYTES;

    private final Path file;
    /** The record contents for each class, oldest first. They are decoded on demand. */
    private final Map<String, List<ByteBuffer>> versions = new ConcurrentHashMap<>();

    private ClassArchive(Path file) {
        this.file = file;
    }

    /** Returns the archive stored in a file, or an in-memory archive if the file is null. */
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
        int usedBytes = 0;
        while (records.remaining() > HEADER) {
            int length = records.getInt();
            int checksum = records.getInt();
            if (length <= 0 || length > records.remaining()
                    || checksum(records.slice(records.position(), length)) != checksum) {
                break;
            }
            ByteBuffer content = records.slice(records.position(), length);
            records.position(records.position() + length);
            if (remember(text(content.duplicate()), content)) {
                usedBytes += HEADER + length;
            }
        }
        if (usedBytes < records.capacity()) {
            replaceFile();
        }
    }

    /** Adds the newest version of a class. Returns false if it replaces an equal version or the oldest version. */
    private synchronized boolean remember(String name, ByteBuffer content) {
        List<ByteBuffer> known = versions.getOrDefault(name, List.of());
        List<ByteBuffer> kept = new ArrayList<>(known);
        kept.remove(content);
        kept.add(content);
        if (kept.size() > MAX_VERSIONS) {
            kept.remove(0);
        }
        versions.put(name, kept);
        return kept.size() > known.size();
    }

    private void replaceFile() throws IOException {
        ByteArrayOutputStream clean = new ByteArrayOutputStream();
        versions.values().forEach(contents -> contents.forEach(content -> clean.writeBytes(recordOf(content))));
        WholeFile.write(file, clean.toByteArray());
    }

    /** Returns the newest usable version of a class by its dotted name, or null. */
    WovenClass find(String name, Predicate<WovenClass> isUsable) {
        List<ByteBuffer> contents = versions.getOrDefault(name, List.of());
        for (int index = contents.size() - 1; index >= 0; index--) {
            WovenClass version = decode(contents.get(index).duplicate());
            if (isUsable.test(version)) {
                return version;
            }
        }
        return null;
    }

    void add(WovenClass woven) {
        ByteBuffer content = encode(woven);
        remember(woven.name(), content);
        if (file != null) {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
                channel.write(ByteBuffer.wrap(recordOf(content)));
            } catch (IOException e) {
                // The class could not be saved, so the next run weaves it again.
                return;
            }
        }
    }

    private static ByteBuffer encode(WovenClass woven) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        write(content, woven.name());
        content.writeBytes(ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
                .putLong(woven.fingerprint()).putInt(woven.dependencies().size()).array());
        woven.dependencies().forEach(name -> write(content, name));
        woven.bytes().forEach((name, bytes) -> {
            write(content, name);
            write(content, bytes);
        });
        return ByteBuffer.wrap(content.toByteArray());
    }

    private static WovenClass decode(ByteBuffer content) {
        String name = text(content);
        long fingerprint = content.getLong();
        List<String> dependencies = new ArrayList<>();
        for (int left = content.getInt(); left > 0; left--) {
            dependencies.add(text(content));
        }
        Map<String, byte[]> bytes = new TreeMap<>();
        while (content.hasRemaining()) {
            bytes.put(text(content), bytes(content));
        }
        return new WovenClass(name, dependencies, fingerprint, bytes);
    }

    private static void write(ByteArrayOutputStream content, String text) {
        write(content, text.getBytes(StandardCharsets.UTF_8));
    }

    private static void write(ByteArrayOutputStream content, byte[] bytes) {
        content.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).array());
        content.writeBytes(bytes);
    }

    private static String text(ByteBuffer content) {
        return new String(bytes(content), StandardCharsets.UTF_8);
    }

    private static byte[] bytes(ByteBuffer content) {
        byte[] bytes = new byte[content.getInt()];
        content.get(bytes);
        return bytes;
    }

    private static byte[] recordOf(ByteBuffer content) {
        return ByteBuffer.allocate(HEADER + content.remaining())
                .putInt(content.remaining()).putInt(checksum(content.duplicate())).put(content.duplicate()).array();
    }

    private static int checksum(ByteBuffer bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes);
        return (int) checksum.getValue();
    }
}
