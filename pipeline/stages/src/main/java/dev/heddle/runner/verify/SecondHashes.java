package dev.heddle.runner.verify;

import dev.heddle.harness.run.trace.ExecutionRecord;
import dev.heddle.harness.run.trace.StepRecord;
import dev.heddle.harness.run.trace.TraceWriter;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleFormat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * A file next to a simulated-time schedule, with a hash of each second of the execution. The schedule lists only
 * interventions; the hashes detect changes in the other steps.
 *
 * <p>The first line is a hash of the schedule. If the schedule was edited, the hashes are ignored.
 */
public final class SecondHashes {
    private static final long SECOND = 1_000_000_000L;
    private static final String SCHEDULE = "schedule ";

    private SecondHashes() {}

    /** Returns the hash file for a schedule file. */
    public static Path beside(Path schedule) {
        return schedule.resolveSibling(schedule.getFileName().toString().replaceFirst("(\\.schedule)?$", ".hashes"));
    }

    /** Returns the contents of the file. */
    public static String of(Schedule schedule, ExecutionRecord execution) {
        TreeMap<Long, CRC32> seconds = new TreeMap<>();
        for (StepRecord step : execution.steps()) {
            CRC32 hash = seconds.computeIfAbsent(step.nanos() / SECOND, second -> new CRC32());
            add(hash, step.scheduled().line());
            TraceWriter.effects(step.withoutLog()).forEach(effect -> add(hash, effect));
        }
        StringBuilder text = new StringBuilder(SCHEDULE + hash(schedule) + "\n");
        seconds.forEach((second, hash) -> text.append(second).append("s ").append(text(hash)).append('\n'));
        return text.toString();
    }

    /**
     * Compares a replay with the hashes stored next to its schedule file.
     *
     * @return the first difference as a sentence, or null if there is none or the schedule was edited
     */
    public static @Nullable String difference(Path file, Schedule schedule, ExecutionRecord replayed)
            throws IOException {
        List<String> recorded = Files.readAllLines(beside(file));
        List<String> now = new ArrayList<>(of(schedule, replayed).lines().toList());
        boolean isSameSchedule = !recorded.isEmpty() && recorded.get(0).equals(now.get(0));
        if (!isSameSchedule) {
            return null;
        }
        for (int i = 1; i < Math.max(recorded.size(), now.size()); i++) {
            String before = i < recorded.size() ? recorded.get(i) : "";
            String after = i < now.size() ? now.get(i) : "";
            if (!before.equals(after)) {
                return "the execution differs from the recorded one, starting less than a second after "
                        + Math.min(second(before), second(after)) + "s";
            }
        }
        return null;
    }

    /** Returns a line's time in seconds, or {@code Long.MAX_VALUE} for an empty line. */
    private static long second(String line) {
        return line.isEmpty() ? Long.MAX_VALUE : Long.parseLong(line.substring(0, line.indexOf('s')));
    }

    private static String hash(Schedule schedule) {
        CRC32 hash = new CRC32();
        add(hash, ScheduleFormat.write(new Schedule(schedule.header().withViolation(""), schedule.events())));
        return text(hash);
    }

    private static void add(CRC32 hash, String line) {
        hash.update(line.getBytes(StandardCharsets.UTF_8));
    }

    private static String text(CRC32 hash) {
        return String.format("%08x", hash.getValue());
    }
}
