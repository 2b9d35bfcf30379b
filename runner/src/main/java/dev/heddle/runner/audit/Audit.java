package dev.heddle.runner.audit;

import dev.heddle.harness.audit.TraceComparison;
import dev.heddle.harness.audit.TraceComparison.Difference;
import dev.heddle.harness.run.Target;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.process.FreshJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Compares recordings: one in this JVM, one with fresh systems, and some in other JVMs.
 *
 * @param childArguments the command line that makes a recording in another JVM, without {@code --record}
 */
public record Audit(AuditPlan plan, FreshJvm jvm, List<String> childArguments) {
    /** The internal exit code of a child JVM that iterates over {@code Set.of} in its parent's order. */
    public static final int SAME_ORDER = 99;
    private static final String PARENT_ORDER = "heddle.audit.parentOrder";
    /** The limit on restarts. Each has a 50% chance of a different {@code Set.of} order. */
    private static final int MAX_STARTS = 40;
    private static final String FRESH = "a new system for each execution";
    /**
     * JVM configurations that must not affect a target. The default hash code mode is 5. At least one of the time zones
     * always has a different date than the local zone.
     */
    private static final List<Other> OTHERS = List.of(
            new Other("a JVM with random hash codes, the other order of Set.of, in Turkish, at UTC+14",
                    List.of("-XX:hashCode=0", "-Duser.language=tr", "-Duser.country=TR",
                            "-Duser.timezone=Pacific/Kiritimati"), true),
            new Other("a JVM with equal hash codes, compiled lightly, in Arabic, at UTC-12",
                    List.of("-XX:hashCode=2", "-XX:TieredStopAtLevel=1", "-Duser.language=ar", "-Duser.country=EG",
                            "-Duser.timezone=Etc/GMT+12"), false),
            new Other("a JVM with addresses as hash codes",
                    List.of("-XX:hashCode=1", "-Duser.language=en", "-Duser.country=US", "-Duser.timezone=UTC"), true));

    private record Other(String description, List<String> flags, boolean otherOrder) {}

    /**
     * The result of an audit.
     *
     * @param message one line about a failure, or null
     * @param steps the number of steps of the first recording
     * @param compared descriptions of the other recordings
     * @param difference the first difference from the last recording compared, or null
     */
    public record Verdict(int exit, String message, long steps, List<String> compared, Difference difference) {}

    /**
     * Records and compares. Deletes all temporary files.
     *
     * @param target used for the first two recordings, to expose static state
     */
    public Verdict run(Target target) throws Exception {
        Path folder = jvm.folders().create("heddle-audit-");
        ExecutorService two = Executors.newFixedThreadPool(2);
        try {
            return run(target, folder, two);
        } finally {
            two.shutdownNow();
            jvm.killAll();
            jvm.folders().delete(folder);
        }
    }

    private Verdict run(Target target, Path folder, ExecutorService pool) throws Exception {
        Path first = folder.resolve("first");
        AuditPlan.Recorded recorded = plan.record(target, false, first);
        if (recorded.failure() != null) {
            return new Verdict(recorded.exit(), recorded.message(), recorded.steps(), List.of(), null);
        }
        Path fresh = folder.resolve("fresh");
        AuditPlan.Recorded again = plan.record(target, true, fresh);
        if (again.exit() == ExitCode.REJECTED) {
            return new Verdict(again.exit(), "in " + FRESH + ": " + again.message(), recorded.steps(), List.of(), null);
        }
        List<String> compared = new ArrayList<>();
        Verdict verdict = compare(first, fresh, FRESH, recorded.steps(), compared);
        List<Future<FreshJvm.Result>> results = new ArrayList<>();
        for (Other other : verdict == null ? OTHERS : List.<Other>of()) {
            results.add(pool.submit(() -> recordedBy(other, file(other, folder))));
        }
        for (int i = 0; i < results.size() && verdict == null; i++) {
            Other other = OTHERS.get(i);
            FreshJvm.Result result = done(results.get(i));
            // If the replay diverged, the comparison shows more than the exit code.
            verdict = result.exit() == ExitCode.REJECTED
                    ? new Verdict(result.exit(), "in " + other.description() + ": " + result.text(), recorded.steps(),
                            compared, null)
                    : compare(first, file(other, folder), other.description(), recorded.steps(), compared);
        }
        return verdict != null ? verdict : new Verdict(ExitCode.OK, null, recorded.steps(), compared, null);
    }

    private static Path file(Other other, Path folder) {
        return folder.resolve("other-" + OTHERS.indexOf(other));
    }

    private static Verdict compare(Path first, Path other, String description, long steps, List<String> compared)
            throws IOException {
        compared.add(description);
        try (BufferedReader a = Files.newBufferedReader(first);
                BufferedReader b = Files.newBufferedReader(other)) {
            return TraceComparison.compare(a, b).difference()
                    .map(d -> new Verdict(ExitCode.DIVERGED,
                            "not the same in " + description + ": " + d.execution() + ", line " + d.line()
                                    + " of the recording",
                            steps, compared, d))
                    .orElse(null);
        }
    }

    private FreshJvm.Result recordedBy(Other other, Path file) throws IOException {
        List<String> flags = new ArrayList<>(List.of("-XX:+UnlockExperimentalVMOptions"));
        flags.addAll(other.flags());
        if (other.otherOrder()) {
            flags.add("-D" + PARENT_ORDER + "=" + order());
        }
        List<String> arguments = new ArrayList<>(childArguments);
        arguments.add("--record=" + file);
        for (int start = 0; start < MAX_STARTS; start++) {
            FreshJvm.Result result = jvm.run(flags, arguments);
            if (List.of(ExitCode.OK, ExitCode.DIVERGED, ExitCode.REJECTED).contains(result.exit())) {
                return result;
            } else if (result.exit() != SAME_ORDER) {
                throw new IOException(
                        "the other JVM failed with exit code " + result.exit() + ": " + result.text());
            }
        }
        throw new IOException("could not start a JVM that iterates over Set.of in another order (" + MAX_STARTS
                + " attempts)");
    }

    /** Returns true if this child JVM needs a different {@code Set.of} order than its parent, but got the same. */
    public static boolean hasOrderOfParent() {
        return order().equals(System.getProperty(PARENT_ORDER));
    }

    private static String order() {
        return String.join("", Set.of("a", "b"));
    }

    private static <T> T done(Future<T> future) throws Exception {
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }
}
