package dev.heddle.runner.audit;

import dev.heddle.harness.run.Target;
import dev.heddle.harness.search.determinism.TraceComparison;
import dev.heddle.harness.search.determinism.TraceComparison.Difference;
import dev.heddle.harness.search.watchdog.HangGuard;
import dev.heddle.jvm.fiber.Fibers;
import dev.heddle.jvm.statics.Region;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.process.FreshJvm;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Compares recordings: one in this JVM, one with fresh systems, and some in other JVMs.
 *
 * @param childArguments the command line that makes a recording in another JVM, without {@code --record}
 */
public record Audit(AuditPlan plan, FreshJvm jvm, List<String> childArguments) {
    private static final String FRESH = "a new system for each execution";
    /**
     * JVM configurations that must not affect a target. The default hash code mode is 5. At least one of the time zones
     * always has a different date than the local zone.
     */
    private static final List<Other> OTHERS = List.of(
            new Other("a JVM with random hash codes, without a class archive, in Turkish, at UTC+14",
                    List.of("-XX:hashCode=0", withoutClassArchive()), Region.of("tr-TR", "Pacific/Kiritimati")),
            new Other("a JVM with equal hash codes, C1 compiler only, in Arabic, at UTC-12",
                    List.of("-XX:hashCode=2", "-XX:TieredStopAtLevel=1"), Region.of("ar-EG", "Etc/GMT+12")),
            new Other("a JVM with addresses as hash codes, and real threads",
                    List.of("-XX:hashCode=1", "-D" + Fibers.REAL_THREADS + "=true"), Region.of("en-US", "UTC")));

    private record Other(String description, List<String> flags, Region region) {}

    /** Returns the flag that disables the class archive. A JVM rejects {@code -Xshare} beside a flag for AOT caches. */
    private static String withoutClassArchive() {
        boolean usesAot = FreshJvm.inheritedFlags().stream().anyMatch(flag -> flag.matches("-XX:AOT(Cache|Mode)=.*"));
        return usesAot ? "-XX:AOTMode=off" : "-Xshare:off";
    }

    /**
     * The result of a determinism check.
     *
     * @param message a one-line failure description, or null
     * @param steps the number of steps in the first recording
     * @param compared descriptions of the other recordings
     * @param difference the first difference from the last recording compared, or null
     */
    public record Verdict(int exit, @Nullable String message, long steps, List<String> compared,
            @Nullable Difference difference) {}

    /**
     * Records and compares. Deletes all temporary files.
     *
     * @param targets creates targets that share their classes, so that the recordings in this JVM expose static state
     */
    public Verdict run(Callable<Target> targets) throws Exception {
        Path directory = jvm.directories().create("heddle-audit-");
        ExecutorService two = Executors.newFixedThreadPool(2);
        try {
            return run(targets, directory, two);
        } finally {
            two.shutdownNow();
            jvm.killAll();
            jvm.directories().delete(directory);
        }
    }

    private Verdict run(Callable<Target> targets, Path directory, ExecutorService pool) throws Exception {
        Target target = HangGuard.open(targets);
        Path first = directory.resolve("first");
        AuditPlan.Recorded recorded = plan.record(target, false, first);
        if (recorded.failure() != null) {
            return new Verdict(recorded.exit(), recorded.message(), recorded.steps(), List.of(), null);
        }
        Path fresh = directory.resolve("fresh");
        AuditPlan.Recorded again = plan.record(target, true, fresh);
        if (again.exit() == ExitCode.UNSUPPORTED) {
            return new Verdict(again.exit(), "in " + FRESH + ": " + again.message(), recorded.steps(), List.of(), null);
        }
        List<String> compared = new ArrayList<>(List.of(FRESH));
        Difference difference = difference(first, fresh);
        if (difference != null) {
            return differing(recorded.steps(), compared, difference);
        }
        List<Future<FreshJvm.Result>> results = new ArrayList<>();
        for (Other other : OTHERS) {
            results.add(pool.submit(() -> recordedBy(other, file(other, directory))));
        }
        for (int i = 0; i < results.size(); i++) {
            Other other = OTHERS.get(i);
            FreshJvm.Result result = done(results.get(i));
            if (result.exit() == ExitCode.UNSUPPORTED) {
                return new Verdict(result.exit(), "in " + other.description() + ": " + result.text(), recorded.steps(),
                        compared, null);
            }
            compared.add(other.description());
            // If the replay diverged, the comparison is more informative than the exit code.
            difference = difference(first, file(other, directory));
            if (difference != null) {
                String mistake = result.exit() == ExitCode.USAGE ? result.err().strip() : null;
                return differing(recorded.steps(), compared, difference.endedBy(mistake));
            }
        }
        Optional<String> unrepeatable = plan.unrepeatable(target);
        if (unrepeatable.isPresent()) {
            return new Verdict(ExitCode.DIVERGED, "differs in a replay of its schedule: " + unrepeatable.get(),
                    recorded.steps(), compared, null);
        }
        return new Verdict(ExitCode.OK, null, recorded.steps(), compared, null);
    }

    private static Verdict differing(long steps, List<String> compared, Difference difference) {
        String message = "differs in " + compared.getLast() + ": "
                + (difference.execution().isEmpty() ? "" : difference.execution() + ", ")
                + "line " + difference.line() + " of the recording";
        return new Verdict(ExitCode.DIVERGED, message, steps, compared, difference);
    }

    private static Path file(Other other, Path directory) {
        return directory.resolve("other-" + OTHERS.indexOf(other));
    }

    /** Returns the first difference, or null. A JVM in which the scenario fails may have written no recording. */
    private static @Nullable Difference difference(Path first, Path other) throws IOException {
        try (Reader a = Files.newBufferedReader(first);
                Reader b = Files.exists(other) ? Files.newBufferedReader(other) : Reader.nullReader()) {
            return TraceComparison.compare(a, b).orElse(null);
        }
    }

    private FreshJvm.Result recordedBy(Other other, Path file) throws IOException {
        List<String> flags = new ArrayList<>(List.of("-XX:+UnlockExperimentalVMOptions"));
        flags.addAll(other.flags());
        other.region().properties().forEach((name, value) -> flags.add("-D" + name + "=" + value));
        List<String> arguments = new ArrayList<>(childArguments);
        arguments.add("--record=" + file);
        FreshJvm.Result result = jvm.run(flags, arguments);
        if (!List.of(ExitCode.OK, ExitCode.USAGE, ExitCode.DIVERGED, ExitCode.UNSUPPORTED).contains(result.exit())) {
            throw new IOException("the forked JVM failed with exit code " + result.exit() + ": " + result.text());
        }
        return result;
    }

    private static <T> T done(Future<T> future) throws Exception {
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }
}
