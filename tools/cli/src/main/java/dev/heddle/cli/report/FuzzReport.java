package dev.heddle.cli.report;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.search.SearchStatistics;
import dev.heddle.harness.search.Tally;
import dev.heddle.harness.search.sweep.Matrix;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.report.json.Json;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.pipeline.FuzzResult;
import dev.heddle.runner.pipeline.ScenarioFailure;
import dev.heddle.runner.process.ExitCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.stream.Stream;

/** A search's result as JSON and as text. */
public record FuzzReport(FuzzResult result, boolean interrupted, double secondsBefore) {
    private static final int FEW_EXECUTIONS = 1000;
    private static final int MAX_SIGNATURES = 20;

    public Json json() {
        ScenarioFailure primary = result.primary().orElse(null);
        String outcome = exit() == ExitCode.DIVERGED ? "error" : ExitCode.outcome(exit());
        return JsonParts.result(outcome, exit(), message())
                .put("target", result.options().header().target())
                .put("bugs", result.options().header().bugs())
                .put("seed", result.options().header().seed())
                .put("executions", tally().executions())
                .put("deliveries", tally().deliveries())
                .put("seconds", Json.rounded(seconds()))
                .put("deliveriesPerSecond", deliveriesPerSecond())
                .put("simulatedTime", simulatedTime())
                .put("endedBy", endedBy())
                .put("violation", primary == null ? null : JsonParts.violation(primary.violation()))
                .put("explanation", primary == null ? List.of() : primary.explanation().lines())
                .put("rejected", primary == null ? null : rejected(primary))
                .put("found", primary == null ? null : found(primary, new Json()))
                .put("minimized", primary == null ? null : minimized(primary))
                .put("violations", result.options().keepGoing() ? violations() : List.of())
                .put("signatures", tally().statistics().signatures())
                .put("blocked", tally().statistics().texts(Remark.Topic.BLOCKED_CALL))
                .put("notCovered", result.notCovered())
                .put("races", result.caveats().races())
                .put("undecided", tally().statistics().undecided())
                .put("unchecked", result.evidence().gaps())
                .put("faultsWithoutEffect", result.idleFaults())
                .put("sweep", result.sweep().map(FuzzReport::sweep).orElse(null))
                .put("report", result.report());
    }

    private static Json sweep(Matrix matrix) {
        return new Json()
                .put("summary", matrix.summary())
                .put("singleFaults", counts(matrix.part(false)))
                .put("secondFaults", counts(matrix.part(true)));
    }

    private static Json counts(Matrix part) {
        Json counts = new Json().put("calls", part.rows().size()).put("trials", part.cells().size());
        Stream.of(Matrix.CellStatus.values()).forEach(status -> counts.put(status.id(), part.count(status)));
        return counts;
    }

    private Json simulatedTime() {
        SearchStatistics statistics = tally().statistics();
        return new Json()
                .put("totalSeconds", statistics.totalMillis() / 1e3)
                .put("meanSeconds", statistics.meanMillis() / 1e3)
                .put("shortestSeconds", statistics.shortestMillis() / 1e3)
                .put("longestSeconds", statistics.longestMillis() / 1e3);
    }

    private Json endedBy() {
        Json counts = new Json();
        tally().statistics().ends().forEach((end, count) -> counts.put(end.id(), count));
        return counts;
    }

    /** Returns the counts of all executions. */
    Tally tally() {
        return result.search().tally();
    }

    public int exit() {
        return interrupted ? ExitCode.INTERRUPTED : result.exit();
    }

    /** Returns the error message, or null. */
    private String message() {
        return switch (exit()) {
            case ExitCode.INTERRUPTED -> "interrupted";
            case ExitCode.USAGE -> errors().get(0);
            case ExitCode.UNSUPPORTED -> result.primary().orElseThrow().rejection();
            case ExitCode.DIVERGED -> "a strict replay in a fresh JVM did not reproduce the violation";
            default -> null;
        };
    }

    /** Returns the seconds from the start of the process to the first failure, or to the end of the search. */
    private double seconds() {
        return secondsBefore + result.search().nanosToFailure() / 1e9;
    }

    /**
     * Returns the search duration in seconds. The search continues after the first failure with {@code --keep-going}.
     */
    private double searchSeconds() {
        return result.options().keepGoing() && !result.failures().isEmpty() ? tally().nanos() / 1e9 : seconds();
    }

    private long deliveriesPerSecond() {
        return searchSeconds() > 0 ? (long) (tally().deliveries() / searchSeconds()) : 0;
    }

    private static Json rejected(ScenarioFailure failing) {
        return failing.uncontrolled() != null
                ? JsonParts.rejected(failing.uncontrolled())
                : JsonParts.rejected(failing.verification());
    }

    /** Returns the summary that is printed after the failures. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        if (interrupted) {
            lines.add("interrupted; the results so far were saved");
        }
        if (result.failures().isEmpty()) {
            lines.add((exit() == ExitCode.OK ? result.conclusion() : "nothing was found") + ": " + effort());
            if (tally().executions() > 0 && tally().executions() < FEW_EXECUTIONS && timeWasLimited()) {
                lines.add("short search: some bugs appear only once in "
                        + Quantity.of(FEW_EXECUTIONS, "execution") + "; increase --time");
            }
        } else {
            lines.add(effort());
            result.primary().filter(failing -> failing.violation() != null)
                    .ifPresent(failing -> lines.add(
                            "search profile: " + result.options().profileOf(failing.original())));
        }
        lines.addAll(result.reach());
        result.failures().stream().filter(failing -> failing.minimized() != null)
                .forEach(failing -> lines.addAll(minimizedLines(failing)));
        lines.addAll(signatures());
        if (result.report() != null) {
            lines.add("report: " + text(result.report()));
        }
        return lines;
    }

    /** Returns the files that the {@linkplain #lines() summary} may name. Some may be null. */
    public Stream<Path> paths() {
        return Stream.concat(Stream.of(result.report()), result.failures().stream()
                .filter(failing -> failing.minimized() != null)
                .flatMap(failing -> new MinimizeReport(failing.minimized()).paths()));
    }

    /** Returns the line that is printed for a failure with {@code --quiet}. */
    public static String outcome(ScenarioFailure failing) {
        return failing.rejection() != null ? "unsupported: " + failing.rejection() : failing.violation().headline();
    }

    /** Returns a table of all failure signatures, if the search continued after a failure. */
    private List<String> signatures() {
        SortedMap<String, Long> counts = tally().statistics().signatures();
        if (!result.options().keepGoing() && !result.failures().isEmpty()) {
            return result.failures().stream().map(failing -> failing.original().signature())
                    .filter(signature -> !signature.isEmpty() && !result.plan().listed().isEmpty())
                    .map(signature -> "its signature is not in the list of accepted failures: " + signature).toList();
        }
        List<String> lines = new ArrayList<>(
                counts.isEmpty() ? List.of() : List.of("executions  failure signature"));
        counts.keySet().stream()
                .sorted(Comparator.comparing((String signature) -> fate(signature).isEmpty())
                        .thenComparing(counts::get, Comparator.reverseOrder()))
                .limit(MAX_SIGNATURES)
                .forEach(signature -> lines.add(
                        String.format(Locale.ROOT, "%,10d  %s%s", counts.get(signature), signature, fate(signature))));
        if (counts.size() > MAX_SIGNATURES) {
            lines.add("and " + Quantity.of(counts.size() - MAX_SIGNATURES) + " more: see 'signatures' in summary.json");
        }
        return lines;
    }

    /**
     * Returns a suffix for a failure signature: a note that it is accepted, the name of its saved schedule, or an empty
     * string.
     */
    private String fate(String signature) {
        return result.plan().accepts(signature) ? "  (accepted)" : result.failures().stream()
                .filter(failing -> failing.original().signature().equals(signature) && failing.shortest() != null)
                .map(failing -> "  (" + failing.shortest().getFileName() + ")").findFirst().orElse("");
    }

    /** Returns the errors in the scenario or the settings. An interrupted search may not have checked anything yet. */
    public List<String> errors() {
        return interrupted && result.failures().isEmpty()
                ? List.of()
                : result.mistakes().stream().map(UsageException::getMessage).toList();
    }

    /** Describes a failure before minimization. */
    public static List<String> lines(ScenarioFailure failing) {
        List<String> lines = new ArrayList<>();
        if (failing.uncontrolled() != null) {
            lines.add("unsupported: " + failing.uncontrolled().what());
            lines.addAll(failing.uncontrolled().details());
            lines.add(location(failing));
            return lines;
        }
        lines.add(failing.violation().headline());
        lines.add(location(failing));
        failing.violation().advice().lines().forEach(advice -> lines.add("  " + advice));
        switch (failing.verification().status()) {
            case DIVERGED -> lines.add("  DOES NOT REPRODUCE: a strict replay in a fresh JVM diverged, so the target"
                    + " is not deterministic:");
            case UNSUPPORTED ->
                lines.add("  DOES NOT REPRODUCE: in a strict replay in a fresh JVM, the target performed an"
                        + " operation that cannot be controlled:");
            default -> {}
        }
        failing.verification().output().lines().forEach(line -> lines.add("    " + line));
        return lines;
    }

    /** Describes a minimized failure. Names its file unless it is the primary failure. */
    private List<String> minimizedLines(ScenarioFailure failing) {
        List<String> lines = new ArrayList<>(new MinimizeReport(failing.minimized()).lines());
        if (failing != result.primary().orElse(null)) {
            lines.set(0, failing.schedule().getFileName() + " " + lines.get(0));
        }
        return lines;
    }

    private static String location(ScenarioFailure failing) {
        boolean confirmed = Boolean.TRUE.equals(failing.verification().confirmed());
        return String.format(Locale.ROOT, "  execution %,d, %s%s%s",
                failing.original().execution(), failing.original().schedule().length(),
                failing.schedule() == null ? "" : ", saved in " + text(failing.schedule().getParent()),
                confirmed ? ", reproduced in a fresh JVM" : "");
    }

    private boolean timeWasLimited() {
        return !interrupted && result.options().timeNanos() != Long.MAX_VALUE
                && tally().executions() < result.options().executions();
    }

    private String effort() {
        return String.format(Locale.ROOT, "%s in %.1f s",
                Quantity.of(tally().executions(), "execution"), searchSeconds());
    }

    private List<Json> violations() {
        return result.failures().stream()
                .filter(failing -> failing.violation() != null)
                .map(failing -> found(failing, JsonParts.violation(failing.violation()))
                        .put("minimized", minimized(failing))
                        .put("explanation", failing.explanation().lines()))
                .toList();
    }

    private static Json minimized(ScenarioFailure failing) {
        return failing.minimized() == null ? null : new MinimizeReport(failing.minimized()).json();
    }

    private Json found(ScenarioFailure failing, Json object) {
        return object
                .put("execution", failing.original().execution())
                .put("deliveries", failing.original().schedule().deliveries())
                .put("externals", failing.original().schedule().externals())
                .put("profile", result.options().profileOf(failing.original()))
                .put("length", failing.original().schedule().length())
                .put("schedule", failing.schedule())
                .put("verified", failing.verification().confirmed());
    }

    /** Returns a path with forward slashes. */
    public static String text(Path path) {
        return path.toString().replace('\\', '/');
    }
}
