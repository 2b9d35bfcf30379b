package dev.heddle.programs;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** A random sequence of operations on a few names, with everything that the program can see of their results. */
final class RandomFileOperations {
    private static final List<String> NAMES = List.of("a", "b", "c", "old", "a/a", "a/b", "b/a", "a/../c", "a/b/c");

    private final Path directory;
    private final Random random;
    private final List<RandomAccessFile> open = new ArrayList<>();

    private interface Operation {
        Object apply(Path first, Path second) throws Exception;
    }

    RandomFileOperations(Path directory, long seed) {
        this.directory = directory;
        random = new Random(seed);
    }

    /** Returns one line for each operation. */
    String run(int count) throws IOException {
        List<Operation> operations =
                Stream.of(names(), contents(), queries(), openFiles()).flatMap(List::stream).toList();
        StringBuilder results = new StringBuilder();
        for (int i = 0; i < count; i++) {
            int chosen = random.nextInt(operations.size());
            Path first = anyPath();
            Path second = anyPath();
            results.append(chosen + " " + first + " " + second + ": ");
            try {
                results.append(operations.get(chosen).apply(first, second)).append("\n");
            } catch (Exception e) {
                results.append(e).append("\n");
            }
        }
        for (RandomAccessFile file : open) {
            file.close();
        }
        return results.toString().replace(directory.toString(), "");
    }

    private Path anyPath() {
        return directory.resolve(NAMES.get(random.nextInt(NAMES.size())));
    }

    private byte[] anyBytes() {
        byte[] bytes = new byte[random.nextInt(9_000)];
        random.nextBytes(bytes);
        return bytes;
    }

    private List<Operation> names() {
        return List.of(
                (path, other) -> Files.createDirectory(path),
                (path, other) -> path.toFile().mkdirs(),
                (path, other) -> path.toFile().createNewFile(),
                (path, other) -> Files.deleteIfExists(path),
                (path, other) -> path.toFile().delete(),
                (path, other) -> path.toFile().renameTo(other.toFile()),
                (path, other) -> Files.move(path, other),
                (path, other) -> Files.move(path, other, StandardCopyOption.ATOMIC_MOVE),
                (path, other) -> Files.copy(path, other, StandardCopyOption.REPLACE_EXISTING),
                (path, other) -> Files.createLink(path, other),
                (path, other) -> Files.createSymbolicLink(path, other));
    }

    private List<Operation> contents() {
        return List.of(
                (path, other) -> Files.write(path, anyBytes()),
                (path, other) -> Files.write(path, anyBytes(), APPEND),
                (path, other) -> Files.write(path, anyBytes(), CREATE_NEW),
                (path, other) -> {
                    try (FileOutputStream out = new FileOutputStream(path.toFile(), random.nextBoolean())) {
                        out.write(anyBytes());
                        out.write(7);
                        out.getFD().sync();
                        return out.getChannel().position();
                    }
                },
                (path, other) -> {
                    try (FileChannel channel = FileChannel.open(path, CREATE, READ, WRITE)) {
                        MappedByteBuffer mapped =
                                channel.map(FileChannel.MapMode.READ_WRITE, random.nextInt(9_000), 9_000);
                        mapped.put(anyBytes());
                        mapped.force();
                        channel.write(ByteBuffer.wrap(anyBytes()), random.nextInt(9_000));
                        return mapped.clear().hashCode();
                    }
                },
                (path, other) -> {
                    try (FileChannel from = new FileInputStream(path.toFile()).getChannel();
                            FileChannel to = FileChannel.open(directory.resolve("copy"), CREATE, WRITE)) {
                        return from.transferTo(1, 20_000, to) + " " + to.transferFrom(from, 0, 100) + " "
                                + Arrays.hashCode(Files.readAllBytes(directory.resolve("copy")));
                    }
                });
    }

    private List<Operation> queries() {
        return List.of(
                (path, other) -> Arrays.hashCode(Files.readAllBytes(path)),
                (path, other) -> {
                    try (FileInputStream in = new FileInputStream(path.toFile())) {
                        return List.of(in.skip(3), in.read(), Math.max(0, in.available()),
                                Arrays.hashCode(in.readAllBytes()));
                    }
                },
                (path, other) -> List.of(Files.exists(path), Files.isDirectory(path), Files.isSymbolicLink(path),
                        path.toFile().isFile(), Files.isRegularFile(path) ? Files.size(path) : 0),
                (path, other) -> path.toRealPath(),
                (path, other) -> Files.exists(path) ? path.toFile().getCanonicalPath() : "",
                (path, other) -> Files.readSymbolicLink(path),
                (path, other) -> Files.isSameFile(path, other),
                (path, other) -> Files.getLastModifiedTime(Files.setLastModifiedTime(path, FileTime.fromMillis(1_500))),
                (path, other) -> Stream.ofNullable(path.toFile().list()).flatMap(Stream::of).sorted().toList(),
                (path, other) -> {
                    try (Stream<Path> all = Files.walk(directory)) {
                        return all.sorted().toList();
                    }
                });
    }

    private List<Operation> openFiles() {
        return List.of(
                (path, other) -> open.add(new RandomAccessFile(path.toFile(), random.nextInt(4) == 0 ? "r" : "rw")),
                (path, other) -> {
                    anyOpen().write(anyBytes());
                    return anyOpen().getFilePointer();
                },
                (path, other) -> {
                    anyOpen().seek(random.nextInt(20_000));
                    anyOpen().setLength(random.nextInt(20_000));
                    return anyOpen().length();
                },
                (path, other) -> {
                    ByteBuffer[] parts = {ByteBuffer.allocate(100), ByteBuffer.allocateDirect(5_000)};
                    return anyOpen().getChannel().read(parts) + " " + parts[1].flip().hashCode();
                },
                (path, other) -> anyOpen().getChannel()
                        .write(new ByteBuffer[] {ByteBuffer.wrap(anyBytes()), ByteBuffer.wrap(anyBytes())}),
                (path, other) -> anyOpen().getChannel().truncate(random.nextInt(9_000)).size(),
                (path, other) -> anyOpen().getChannel().tryLock(random.nextInt(9), 2, true).isValid());
    }

    private RandomAccessFile anyOpen() {
        if (open.isEmpty()) {
            throw new IllegalStateException("no file is open");
        }
        return open.get(random.nextInt(open.size()));
    }
}
