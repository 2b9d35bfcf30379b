package dev.heddle.cases;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.heddle.api.ClientWorkload;
import dev.heddle.api.Fault;
import dev.heddle.api.Result;
import dev.heddle.api.Scenario;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Logs of numbers that lose acknowledged values after a disk error on Linux, and their correct twins. */
final class FileLogs {
    private static final int RECORD_BYTES = 3000;
    private static final int MAPPED_RECORDS = 700;

    private interface Log {
        void append(int index, int value) throws IOException;
    }

    private interface Opener {
        Log open(FileChannel file) throws IOException;
    }

    private interface Operation {
        void run() throws IOException;
    }

    private FileLogs() {}

    static Scenario retriesSync() {
        return logOf(file -> (_, value) -> {
            orHalt(() -> write(file, value));
            try {
                file.force(true);
            } catch (IOException _) {
                orHalt(() -> file.force(true));
            }
        });
    }

    /** Like {@link #retriesSync}, but shows its loss without a crash. */
    static Scenario readsBackAfterRetriedSync() {
        return logOf(file -> (index, value) -> orHalt(() -> {
            write(file, value);
            try {
                file.force(true);
            } catch (IOException _) {
                file.force(true);
            }
            ByteBuffer record = ByteBuffer.allocate(RECORD_BYTES);
            file.read(record, (long) index * RECORD_BYTES);
            if (!isIntact(record)) {
                throw new AssertionError("the record is lost");
            }
        }));
    }

    static Scenario rewritesAfterFailedSync() {
        return logOf(file -> (index, value) -> {
            orHalt(() -> write(file, value));
            try {
                file.force(true);
            } catch (IOException _) {
                orHalt(() -> {
                    write(file.position((long) index * RECORD_BYTES), value);
                    file.force(true);
                });
            }
        });
    }

    static Scenario goesOnAfterFailedWrite() {
        return logOf(file -> (_, value) -> {
            write(file, value);
            orHalt(() -> file.force(true));
        });
    }

    static Scenario truncatesAfterFailedWrite() {
        return logOf(file -> (index, value) -> {
            try {
                write(file, value);
            } catch (IOException e) {
                orHalt(() -> file.truncate((long) index * RECORD_BYTES));
                throw e;
            }
            orHalt(() -> file.force(true));
        });
    }

    static Scenario forcesFirstRecord() {
        return mappedLog(false);
    }

    static Scenario forcesNewRecord() {
        return mappedLog(true);
    }

    private static Scenario mappedLog(boolean forcesNewRecord) {
        return logOf(file -> {
            MappedByteBuffer memory = file.map(FileChannel.MapMode.READ_WRITE, 0, (long) RECORD_BYTES * MAPPED_RECORDS);
            return (index, value) -> {
                memory.put(index * RECORD_BYTES, record(value).array());
                orHalt(() -> memory.force(forcesNewRecord ? index * RECORD_BYTES : 0, RECORD_BYTES));
            };
        });
    }

    /** The simplest correct log, which is also tested on a slow disk. */
    static Scenario haltsAtEachError() {
        return logOf(file -> (_, value) -> orHalt(() -> {
            write(file, value);
            file.force(true);
        })).tolerates(Fault.CRASH, Fault.STORAGE, Fault.SLOW_DISK);
    }

    /** Halts within {@code flatMap}, whose handler would close the inner stream if the thread's stack unwound. */
    static Scenario haltsWithinCleanUp() {
        return Scenario.processes(1, () -> {
            if (Files.exists(Path.of("unwound"))) {
                throw new AssertionError("the thread has run on after halt");
            }
            Thread.sleep(5_000);
            if (Path.of("started").toFile().createNewFile()) {
                Stream<Integer> statuses = Stream.of(0).onClose(() -> new File("unwound").mkdir());
                Stream.of(statuses).flatMap(inner -> inner).forEach(Runtime.getRuntime()::halt);
            }
            sleepForever();
        }).eventually("runs", Duration.ofMinutes(1), _ -> true);
    }

    private static Scenario logOf(Opener opener) {
        var list = ClientWorkload.list();
        return Scenario.processes(1, () -> orHalt(() -> {
            // The file stays open for the life of the process.
            FileChannel file = FileChannel.open(Path.of("numbers.log"), CREATE, READ, WRITE);
            List<Integer> values = recover(file);
            Log log = opener.open(file);
            list.serve(operation -> {
                synchronized (values) {
                    if (operation.type().equals("append")) {
                        log.append(values.size(), operation.value());
                        values.add(operation.value());
                    }
                    return Result.ok(values);
                }
            });
            sleepForever();
        })).workload(list).tolerates(Fault.CRASH, Fault.STORAGE);
    }

    private static void sleepForever() {
        try {
            Thread.sleep(Long.MAX_VALUE);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Reads the records up to the first damaged one, and cuts off the rest. */
    private static List<Integer> recover(FileChannel file) throws IOException {
        List<Integer> values = new ArrayList<>();
        ByteBuffer record = ByteBuffer.allocate(RECORD_BYTES);
        while (file.read(record.clear(), (long) values.size() * RECORD_BYTES) == RECORD_BYTES && isIntact(record)) {
            values.add(record.getInt(0));
        }
        file.truncate((long) values.size() * RECORD_BYTES).position(file.size()).force(true);
        return values;
    }

    private static ByteBuffer record(int value) {
        return ByteBuffer.allocate(RECORD_BYTES).putInt(0, value).putInt(RECORD_BYTES - Integer.BYTES, value);
    }

    private static boolean isIntact(ByteBuffer record) {
        return record.getInt(0) != 0 && record.getInt(0) == record.getInt(RECORD_BYTES - Integer.BYTES);
    }

    private static void write(FileChannel file, int value) throws IOException {
        ByteBuffer bytes = record(value);
        while (bytes.hasRemaining()) {
            file.write(bytes);
        }
    }

    private static void orHalt(Operation operation) {
        try {
            operation.run();
        } catch (IOException | UncheckedIOException _) {
            Runtime.getRuntime().halt(1);
        }
    }
}
