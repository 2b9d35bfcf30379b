package dev.heddle.cli.report;

import dev.heddle.harness.fuzz.Extent;
import dev.heddle.harness.fuzz.Tally;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.schedule.Quantity;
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

/** A search's result as JSON and as text. */
public record FuzzReport(FuzzResult result, boolean interrupted, double secondsBefore) {
    private static final int FEW_EXECUTIONS = 1000;
    private static final int MAX_CAUSES = 20;

    public Json json() {
        ScenarioFailure primary = result.primary().orElse(null);
        String outcome = exit() == ExitCode.DIVERGED ? "error" : ExitCode.outcome(exit());
        return JsonParts.result(outcome, exit(), message())
                .put("target", result.options().header().target())
                .put("bugs", result.options().header().bugs())
                .put("seed", result.options().header().seed())
                .put("strategy", result.options().strategy().id())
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
                .put("causes", tally().extent().causes())
                .put("refused", tally().extent().texts(Remark.Topic.REFUSED))
                .put("notCovered", result.notCovered())
                .put("races", result.caveats().races())
                .put("leaks", tally().extent().leaks().lines())
                .put("undecided", tally().extent().undecided())
                .put("unchecked", result.evidence().gaps())
                .put("faultsWithoutEffect", result.idleFaults())
                .put("report", result.report());
    }

    private Json simulatedTime() {
        Extent extent = tally().extent();
        return new Json()
                .put("totalSeconds", extent.totalMillis() / 1e3)
                .put("meanSeconds", extent.meanMillis() / 1e3)
                .put("shortestSeconds", extent.shortestMillis() / 1e3)
                .put("longestSeconds", extent.longestMillis() / 1e3);
    }

    private Json endedBy() {
        Json counts = new Json();
        tally().extent().ends().forEach((end, count) -> counts.put(end.id(), count));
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
            case ExitCode.REJECTED -> result.primary().orElseThrow().rejection();
            case ExitCode.DIVERGED -> "a strict replay in a fresh JVM did not show the violation";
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
        return result.options().keepGoing() && !result.finds().isEmpty() ? tally().nanos() / 1e9 : seconds();
    }

    private long deliveriesPerSecond() {
        return searchSeconds() > 0 ? (long) (tally().deliveries() / searchSeconds()) : 0;
    }

    private static Json rejected(ScenarioFailure find) {
        return find.uncontrolled() != null
                ? JsonParts.rejected(find.uncontrolled())
                : JsonParts.rejected(find.verification());
    }

    /** Returns the summary that is printed after the failures. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        if (interrupted) {
            lines.add("interrupted; what was found so far is saved");
        }
        if (result.finds().isEmpty()) {
            lines.add((exit() == ExitCode.OK ? result.conclusion() : "nothing was found") + ": " + effort());
            if (tally().executions() > 0 && tally().executions() < FEW_EXECUTIONS && timeWasLimited()) {
                lines.add("short search: some bugs appear only once in "
                        + Quantity.of(FEW_EXECUTIONS, "execution") + "; increase --time");
            }
        } else {
            lines.add(effort());
        }
        lines.addAll(result.reach());
        result.finds().stream().filter(find -> find.minimized() != null)
                .forEach(find -> lines.addAll(minimizedLines(find)));
        lines.addAll(causes());
        if (result.report() != null) {
            lines.add("see it in " + text(result.report()));
        }
        return lines;
    }

    /** Returns the lines that are printed with {@code --quiet}. */
    public List<String> essentials() {
        if (result.finds().isEmpty()) {
            return lines();
        }
        return result.finds().stream()
                .filter(find -> find.error() == null)
                .map(find -> find.rejection() != null
                        ? "rejected: " + find.rejection()
                        : find.violation().headline())
                .toList();
    }

    /** Returns a table of all failure signatures, if the search continued after a failure. */
    private List<String> causes() {
        SortedMap<String, Long> counts = tally().extent().causes();
        if (!result.options().keepGoing() && !result.finds().isEmpty()) {
            return result.finds().stream().map(find -> find.find().cause())
                    .filter(cause -> !cause.isEmpty() && !result.plan().listed().isEmpty())
                    .map(cause -> "its signature is not among the accepted ones: " + cause).toList();
        }
        List<String> lines = new ArrayList<>(
                counts.isEmpty() ? List.of() : List.of("executions  failure signature"));
        counts.keySet().stream()
                .sorted(Comparator.comparing((String cause) -> fate(cause).isEmpty())
                        .thenComparing(counts::get, Comparator.reverseOrder()))
                .limit(MAX_CAUSES)
                .forEach(cause -> lines.add(
                        String.format(Locale.ROOT, "%,10d  %s%s", counts.get(cause), cause, fate(cause))));
        if (counts.size() > MAX_CAUSES) {
            lines.add("and " + Quantity.of(counts.size() - MAX_CAUSES) + " more: see 'causes' in summary.json");
        }
        return lines;
    }

    /**
     * Returns a note that a failure signature is accepted or has a saved failure. Otherwise returns an empty string.
     */
    private String fate(String cause) {
        return result.plan().accepts(cause) ? "  (accepted)" : result.finds().stream()
                .filter(find -> find.find().cause().equals(cause) && find.shortest() != null)
                .map(find -> "  (" + find.shortest().getFileName() + ")").findFirst().orElse("");
    }

    /** Returns the errors in the scenario or the settings. An interrupted search may not have checked anything yet. */
    public List<String> errors() {
        return interrupted && result.finds().isEmpty()
                ? List.of()
                : result.mistakes().stream().map(UsageException::getMessage).toList();
    }

    /** Describes a failure before minimization. */
    public static List<String> lines(ScenarioFailure find) {
        List<String> lines = new ArrayList<>();
        if (find.uncontrolled() != null) {
            lines.add("rejected: " + find.uncontrolled().what());
            lines.addAll(find.uncontrolled().details());
            lines.add(place(find));
            return lines;
        }
        lines.add(find.violation().headline());
        lines.add(place(find));
        find.violation().advice().lines().forEach(advice -> lines.add("  " + advice));
        switch (find.verification().status()) {
            case DIVERGED -> lines.add("  DOES NOT REPEAT: a strict replay in a fresh JVM diverged, so the target"
                    + " is not deterministic:");
            case REJECTED -> lines.add("  DOES NOT REPEAT: in a strict replay in a fresh JVM the target did something"
                    + " that cannot be controlled:");
            default -> {}
        }
        find.verification().output().lines().forEach(line -> lines.add("    " + line));
        return lines;
    }

    /** Describes a minimized failure. Names its file unless it is the primary failure. */
    private List<String> minimizedLines(ScenarioFailure find) {
        List<String> lines = new ArrayList<>(new MinimizeReport(find.minimized()).lines());
        if (find != result.primary().orElse(null)) {
            lines.set(0, find.schedule().getFileName() + " " + lines.get(0));
        }
        return lines;
    }

    private static String place(ScenarioFailure find) {
        boolean confirmed = Boolean.TRUE.equals(find.verification().confirmed());
        return String.format(Locale.ROOT, "  execution %,d, %s%s%s",
                find.find().execution(), find.find().schedule().length(),
                find.schedule() == null ? "" : ", saved in " + text(find.schedule().getParent()),
                confirmed ? ", repeats in a fresh JVM" : "");
    }

    private boolean timeWasLimited() {
        return !interrupted && tally().executions() < result.options().executions();
    }

    private String effort() {
        return String.format(Locale.ROOT, "%s in %.1f s",
                Quantity.of(tally().executions(), "execution"), searchSeconds());
    }

    private List<Json> violations() {
        return result.finds().stream()
                .filter(find -> find.violation() != null)
                .map(find -> found(find, JsonParts.violation(find.violation())).put("minimized", minimized(find))
                        .put("explanation", find.explanation().lines()))
                .toList();
    }

    private static Json minimized(ScenarioFailure find) {
        return find.minimized() == null ? null : new MinimizeReport(find.minimized()).json();
    }

    private static Json found(ScenarioFailure find, Json object) {
        return object
                .put("execution", find.find().execution())
                .put("deliveries", find.find().schedule().deliveries())
                .put("externals", find.find().schedule().externals())
                .put("length", find.find().schedule().length())
                .put("schedule", find.schedule())
                .put("verified", find.verification().confirmed());
    }

    /** Returns a path with forward slashes. */
    public static String text(Path path) {
        return path.toString().replace('\\', '/');
    }
}
