package dev.heddle.examples.mutants;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.zip.CRC32;

/**
 * The totals of water meters, in a log file with checksums. Each line has a meter's new total. A compaction replaces
 * the log with one that has a line for each meter.
 */
public final class WaterMeters {
    private final Path log = Path.of("meters.log").toAbsolutePath();
    private final Map<String, Long> litersByMeter = new ConcurrentSkipListMap<>();
    private final Lock lock = new ReentrantLock();
    private final Safeguards safeguards;

    private WaterMeters(Safeguards safeguards) {
        this.safeguards = safeguards;
    }

    public static Scenario scenario(Setup setup) {
        Safeguards safeguards = Safeguards.of(WaterMeters.class, setup);
        return Scenario.processes(1, () -> new WaterMeters(safeguards).start())
                .requests("water-meters.http")
                .tolerates(Fault.CRASH);
    }

    private void start() throws IOException {
        recover();
        new WebRoutes()
                .on("POST /meters/*/usage", request -> safeguards.locked("append-lock", lock, () -> append(request)))
                .on("POST /compactions", request -> safeguards.locked("compact-lock", lock, this::compact))
                .on("GET /meters/*", this::show)
                .serve();
    }

    /** Reads the log up to its first damaged line, and cuts off the rest. */
    private void recover() throws IOException {
        try (FileChannel file = FileChannel.open(log, CREATE, WRITE)) {
            int validBytes = 0;
            for (String line : Files.readString(log, ISO_8859_1).split("(?<=\n)")) {
                String[] fields = line.split(" ");
                if (fields.length != 3 || !line.equals(withChecksum(fields[0] + " " + fields[1]))) {
                    break;
                }
                litersByMeter.put(fields[0], Long.parseLong(fields[1]));
                validBytes += line.length();
            }
            file.truncate(validBytes);
            // A killed process may have left a line that it had not synced, and clients are about to read it.
            safeguards.sync("recover-sync", file);
        }
        syncDirectory("recover-directory-sync");
    }

    private WebReply append(WebRequest request) throws IOException {
        String meter = request.part(1);
        if (!meter.matches("[\\w-]+")) {
            throw new RefusedRequest(400, "malformed name");
        }
        long liters = litersByMeter.getOrDefault(meter, 0L) + request.positive("liters");
        try (FileChannel file = FileChannel.open(log, APPEND)) {
            write(file, meter, liters);
            safeguards.sync("append-sync", file);
        }
        litersByMeter.put(meter, liters);
        return WebReply.text(200, liters + " liters");
    }

    private WebReply compact() throws IOException {
        Path draft = log.resolveSibling("meters.draft");
        try (FileChannel file = FileChannel.open(draft, CREATE, WRITE, TRUNCATE_EXISTING)) {
            for (Map.Entry<String, Long> total : litersByMeter.entrySet()) {
                write(file, total.getKey(), total.getValue());
            }
            safeguards.sync("compact-sync", file);
        }
        Files.move(draft, log, StandardCopyOption.ATOMIC_MOVE);
        syncDirectory("compact-directory-sync");
        return WebReply.text(200, "compacted");
    }

    private WebReply show(WebRequest request) {
        return WebReply.text(200, litersByMeter.getOrDefault(request.part(1), 0L) + " liters");
    }

    private void syncDirectory(String site) throws IOException {
        try (FileChannel directory = FileChannel.open(log.getParent())) {
            safeguards.sync(site, directory);
        }
    }

    private static void write(FileChannel file, String meter, long liters) throws IOException {
        ByteBuffer line = ISO_8859_1.encode(withChecksum(meter + " " + liters));
        while (line.hasRemaining()) {
            file.write(line);
        }
    }

    private static String withChecksum(String entry) {
        CRC32 checksum = new CRC32();
        checksum.update(entry.getBytes(ISO_8859_1));
        return entry + " " + checksum.getValue() + "\n";
    }
}
