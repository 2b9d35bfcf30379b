package dev.heddle.runner.verify;

import dev.heddle.harness.run.trace.ExecutionRecord;
import dev.heddle.harness.run.trace.StepRecord;
import dev.heddle.harness.run.trace.TraceWriter;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.harness.support.file.InputText;
import dev.heddle.harness.support.file.InputTextException;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.schedule.ScheduleFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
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
    private static final int MAX_MEBIBYTES = 64;
    private static final Pattern FIRST_LINE = Pattern.compile(SCHEDULE + "[0-9a-f]{8}");
    private static final Pattern FURTHER_LINE = Pattern.compile("[0-9]{1,10}s [0-9a-f]{8}");
    private static final Pattern COMMENT = Pattern.compile("(?s)#.*");
    private static final Pattern BLANKS = Pattern.compile("[ \\t]+");

    private SecondHashes() {}

    /** Returns the hash file for a schedule file. */
    public static Path beside(Path schedule) {
        String stem = ScheduleFile.stem(schedule.getFileName().toString());
        Path lowerCase = schedule.resolveSibling(stem + ".hashes");
        Path upperCase = schedule.resolveSibling(stem + ".HASHES");
        return !Files.exists(lowerCase) && Files.exists(upperCase) ? upperCase : lowerCase;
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
     * @throws UsageException if the hashes cannot be read
     */
    public static @Nullable String difference(Path file, Schedule schedule, ExecutionRecord replayed)
            throws IOException {
        List<String> recorded = read(beside(file));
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

    /** Returns the lines of a hash file as Heddle writes them, without comments and blank lines. */
    static List<String> read(Path file) throws IOException {
        List<String> lines = new ArrayList<>();
        int number = 0;
        for (Iterator<String> unread = textOf(file).lines().iterator(); unread.hasNext();) {
            String line = BLANKS.matcher(COMMENT.matcher(unread.next()).replaceFirst("")).replaceAll(" ").strip();
            number++;
            if (line.isEmpty()) {
                continue;
            }
            if (!(lines.isEmpty() ? FIRST_LINE : FURTHER_LINE).matcher(line).matches()) {
                throw new UsageException(file + ":" + number + ": expected a line such as '"
                        + (lines.isEmpty() ? SCHEDULE : "12s ") + "3fa9c1d2'; restore the file, or delete it");
            }
            lines.add(line);
        }
        return lines;
    }

    private static String textOf(Path file) throws IOException {
        try {
            return InputText.read(file, MAX_MEBIBYTES);
        } catch (InputTextException e) {
            throw new UsageException(e);
        }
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
