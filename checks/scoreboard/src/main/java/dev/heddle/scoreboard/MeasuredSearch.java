package dev.heddle.scoreboard;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.heddle.scoreboard.Score.Counts;
import dev.heddle.scoreboard.Score.Result;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A search in a separate process, observed from outside so that any checkout can be measured. Timing stops when the
 * process saves a failure.
 *
 * @param root the repository that contains the programs
 * @param checkout the Heddle checkout that runs the search
 * @param out an empty directory for the search's output
 */
record MeasuredSearch(Path root, Path checkout, Path out) {
    private static final long POLL_MILLIS = 50;
    private static final String VIOLATION = "violation: ";
    private static final String COMMENT = "# ";
    private static final String KNOWN_DEFECT = "known defect ";
    private static final List<Integer> EXITS_WITH_FAILURE = List.of(10, 130);

    /** @param interrupts false to let Heddle verify and explain its failure, which can take minutes */
    Score run(BugRow row, int seed, boolean interrupts) throws IOException, InterruptedException {
        Process process = start(row.command(), seed);
        double cpuSeconds = cpuSecondsToFailure(row, process);
        if (row.command().keepsGoing()) {
            process.destroy();
        }
        while (!process.waitFor(4 * POLL_MILLIS, TimeUnit.MILLISECONDS)) {
            // Heddle responds to an interrupt immediately while it waits for the JVM that verifies the failure.
            if (interrupts && process.children().findAny().isPresent()) {
                process.destroy();
            }
        }
        String json = Files.readString(out.resolve("result.json"));
        return new Score(row.name(), seed, counts(row, process.exitValue(), json, signature(row)), cpuSeconds);
    }

    /**
     * Waits until the process saves a failure or exits. Returns the CPU time that it and its descendants have used by
     * then.
     */
    private double cpuSecondsToFailure(BugRow row, Process process) throws IOException, InterruptedException {
        Map<Long, Duration> cpuByProcess = new HashMap<>();
        boolean searching = true;
        for (int poll = 1; searching; poll++) {
            searching = !process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS) && signature(row).isEmpty()
                    && !(row.command().keepsGoing() && explainsOtherBugs());
            // Listing the descendants scans all processes on the machine, so it is not done on every poll.
            Stream<ProcessHandle> descendants = !searching || poll % 20 == 0 ? process.descendants() : Stream.empty();
            Stream.concat(Stream.of(process.toHandle()), descendants)
                    .forEach(one -> one.info().totalCpuDuration().ifPresent(cpu -> cpuByProcess.put(one.pid(), cpu)));
        }
        return cpuByProcess.values().stream().mapToLong(Duration::toMillis).sum() / 1e3;
    }

    /** Returns true if the search has used up its budget, and has gone on to replay the failures that it has kept. */
    private boolean explainsOtherBugs() throws IOException {
        try (Stream<Path> files = Files.walk(out)) {
            return files.anyMatch(file -> file.toString().endsWith(".hashes"));
        } catch (UncheckedIOException | NoSuchFileException renamedMeanwhile) {
            return false;
        }
    }

    private Process start(BugRow.Command search, int seed) throws IOException {
        List<String> command = new ArrayList<>(List.of(checkout.resolve("heddle").toString()));
        command.addAll(search.arguments());
        command.addAll(List.of("--executions=" + search.executions(), "--seed=" + seed, "--jobs=1", "--json"));
        // A test stops at its first failure only if it has a time limit. This limit is never reached.
        command.addAll(List.of("--out=" + out, search.isTest() ? "--time=1000h" : "--no-minimize"));
        ProcessBuilder builder = new ProcessBuilder(command).directory(root.resolve(search.directory()).toFile());
        // The optimizing compiler would double the CPU time of these short runs, and make it vary more.
        builder.environment().putIfAbsent("HEDDLE_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1");
        return builder.redirectOutput(out.resolve("result.json").toFile()).redirectError(out.resolve("log").toFile())
                .start();
    }

    /** Returns the signature of the first saved schedule. Known defects and other bugs count only in their rows. */
    private Optional<String> signature(BugRow row) throws IOException {
        try (Stream<Path> files = Files.walk(out)) {
            for (Path file : files.filter(one -> one.toString().endsWith(".schedule")).sorted().toList()) {
                String signature = signatureIn(Files.readAllLines(file));
                boolean isPassedOver = signature.startsWith(KNOWN_DEFECT) || row.command().keepsGoing();
                if (!isPassedOver || row.isShownBy(signature)) {
                    return Optional.of(signature);
                }
            }
            return Optional.empty();
        } catch (UncheckedIOException | NoSuchFileException renamedMeanwhile) {
            return Optional.empty();
        }
    }

    private static String signatureIn(List<String> schedule) {
        return textAfter(COMMENT + KNOWN_DEFECT, schedule).map(KNOWN_DEFECT::concat)
                .or(() -> textAfter(VIOLATION, schedule)).orElse("");
    }

    private static Optional<String> textAfter(String prefix, List<String> lines) {
        return lines.stream().filter(line -> line.startsWith(prefix)).map(line -> line.substring(prefix.length()))
                .findFirst();
    }

    /**
     * Evaluates a search.
     *
     * @param json the standard output, which is empty if the process crashed
     * @param signature the violation in the header of the saved schedule
     */
    static Counts counts(BugRow row, int exit, String json, Optional<String> signature) throws IOException {
        Map<?, ?> work = json.isBlank() ? Map.of() : JSON.std.mapFrom(json);
        if (work.get("tests") instanceof List<?> tests) {
            work = tests.size() == 1 ? (Map<?, ?>) tests.get(0) : Map.of();
        }
        if (row.command().keepsGoing()) {
            return countsPastOtherBugs(exit, work, signature.isPresent());
        }
        Optional<Map<?, ?>> warning = firstWarning(row, work);
        if (warning.isPresent()) {
            // The search has gone on after it, and may have any exit code.
            Number first = (Number) warning.get().get("execution");
            return new Counts(signature.filter(row::isShownBy).isPresent() ? Result.FOUND : Result.WRONG,
                    first.longValue() + 1, 0);
        }
        if (!(work.get("executions") instanceof Number executions)) {
            return new Counts(Result.WRONG, 0, 0);
        }
        return new Counts(result(row, exit, signature),
                work.get("execution") instanceof Number first ? first.longValue() + 1 : executions.longValue(),
                work.get("deliveries") instanceof Number steps ? steps.longValue() : 0);
    }

    /** The counts of a search that was interrupted may be a little higher than those at the failure. */
    private static Counts countsPastOtherBugs(int exit, Map<?, ?> work, boolean isFound) {
        if (!(work.get("executions") instanceof Number executions && work.get("deliveries") instanceof Number steps)
                || !(exit == 0 || EXITS_WITH_FAILURE.contains(exit))) {
            return new Counts(Result.WRONG, 0, 0);
        }
        return new Counts(isFound ? Result.FOUND : Result.MISSED, executions.longValue(), steps.longValue());
    }

    /** Returns the earliest question, or the earliest violation that follows the row's known defect. */
    private static Optional<Map<?, ?>> firstWarning(BugRow row, Map<?, ?> work) {
        Stream<Map<?, ?>> defects = objectsIn(work, "violations").filter(one -> one.get("knownDefect") != null);
        return Stream.concat(objectsIn(work, "warnings"), defects)
                .filter(warning -> !(warning.get("knownDefect") instanceof String id)
                        || row.isShownBy(KNOWN_DEFECT + id))
                .min(Comparator.comparingLong(warning -> ((Number) warning.get("execution")).longValue()));
    }

    private static Stream<Map<?, ?>> objectsIn(Map<?, ?> work, String key) {
        List<?> objects = work.get(key) instanceof List<?> listed ? listed : List.of();
        return objects.stream().map(object -> (Map<?, ?>) object);
    }

    private static Result result(BugRow row, int exit, Optional<String> signature) {
        if (signature.isPresent()) {
            return row.isShownBy(signature.get()) && EXITS_WITH_FAILURE.contains(exit) ? Result.FOUND : Result.WRONG;
        }
        if (exit != 0) {
            return Result.WRONG;
        }
        return row.group() == BugRow.Group.CORRECT ? Result.PASSED : Result.MISSED;
    }
}
