package dev.heddle.cli.report;

import dev.heddle.harness.invariant.Leniency;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.search.SearchStatistics;
import dev.heddle.harness.search.Tally;
import dev.heddle.harness.search.ledger.Matrix;
import dev.heddle.harness.search.ledger.TrialStatus;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.report.json.Json;
import dev.heddle.report.page.ReportPage;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.process.Launch;
import dev.heddle.runner.result.FailureRow;
import dev.heddle.runner.result.FailureSummary;
import dev.heddle.runner.result.MinimizerSummary;
import dev.heddle.runner.result.Problem;
import dev.heddle.runner.result.RunResult;
import dev.heddle.runner.result.SearchSetup;
import dev.heddle.runner.result.SearchSummary;
import dev.heddle.runner.verdict.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A search's result as JSON and as text. */
public record FuzzReport(SearchSummary result, boolean interrupted) {
    private static final int FEW_EXECUTIONS = 1000;
    private static final int MAX_SIGNATURES = 20;

    /** Returns the JSON of a scenario's run, which has no search if a regression schedule has failed. */
    public static Json json(RunResult run, SearchSetup.Subject subject) {
        int exit = run.verdict().exit();
        // The outcome "diverged" belongs to replay; scripts that read fuzz do not expect it.
        String outcome = exit == ExitCode.DIVERGED ? "error" : ExitCode.outcome(exit);
        Json json = JsonParts.result(outcome, exit, message(run))
                .put("target", subject.target())
                .put("bugs", subject.bugs())
                .put("seed", subject.seed());
        if (run.search().isPresent()) {
            new FuzzReport(run.search().get(), run.isInterrupted()).addTo(json);
        } else {
            json.put("executions", 0).put("deliveries", 0).put("seconds", Json.rounded(Launch.secondsSinceStart()))
                    .put("found", null).put("minimized", null).put("report", null).put("warnings", List.of());
        }
        if (run.search().flatMap(SearchSummary::primary).isEmpty()) {
            json.put("violation", run.replays().stream().flatMap(one -> one.result().violation().stream()).findFirst()
                    .map(JsonParts::violation));
        }
        return json.put("regressions", run.replays().stream().map(JsonParts::replay).toList());
    }

    /** Returns the error message, or null. */
    private static String message(RunResult run) {
        Verdict verdict = run.verdict();
        Optional<FailureSummary> cause =
                run.search().flatMap(SearchSummary::primary).filter(failure -> failure.status() == verdict.status());
        return switch (verdict.exit()) {
            case ExitCode.OK, ExitCode.VIOLATION -> null;
            case ExitCode.INTERRUPTED -> "interrupted";
            case ExitCode.UNSUPPORTED -> cause.flatMap(FailureSummary::unsupportedAction).orElse(verdict.reason());
            case ExitCode.DIVERGED -> cause.isEmpty() ? verdict.reason()
                    : "a strict replay in a fresh JVM did not reproduce the violation";
            default -> verdict.reason();
        };
    }

    private void addTo(Json json) {
        Optional<FailureSummary> primary = result.primary();
        json.put("executions", tally().executions())
                .put("deliveries", tally().deliveries())
                .put("seconds", Json.rounded(result.coverage().seconds()))
                .put("deliveriesPerSecond", deliveriesPerSecond())
                .put("simulatedTime", simulatedTime())
                .put("endedBy", endedBy())
                .put("violation", primary.flatMap(FailureSummary::violation).map(JsonParts::violation))
                .put("explanation", primary.map(FailureSummary::explanation).orElse(List.of()))
                .put("rejected", primary.map(FuzzReport::rejected))
                .put("found", primary.map(failing -> found(failing, new Json())))
                .put("minimized", primary.flatMap(FuzzReport::minimized))
                .put("violations", reportsSeveral() ? violations(result.failures()) : List.of())
                .put("distinct", result.rows().stream().map(FuzzReport::row).toList())
                .put("warnings", violations(result.warnings()))
                .put("knownDefects", tally().statistics().endsByDefect())
                .put("masks", tally().ledger().lenienciesByRule().getOrDefault(Leniency.Rule.VARYING_FIELD, List.of()))
                .put("leniencies", leniencies())
                .put("signatures", tally().statistics().signatures())
                .put("blocked", tally().statistics().texts(Remark.Topic.BLOCKED_CALL))
                .put("notCovered", result.notCovered())
                .put("races", result.caveats().races())
                .put("undecided", tally().statistics().undecided())
                .put("unchecked", result.evidence().gaps())
                .put("obligations", obligations())
                .put("bounds", result.setup().budget().bounds())
                .put("faultsWithoutEffect", result.idleFaults())
                .put("sweep", result.sweep().map(FuzzReport::sweep))
                .put("report", result.report())
                .put("search", result.coverage().page());
    }

    private static Json row(FailureRow row) {
        return new Json()
                .put("violation", row.signature())
                .put("needs", row.needs())
                .put("count", Optional.of(row.count()).filter(count -> count > 0))
                .put("seconds", row.firstNanos().map(nanos -> Json.rounded(nanos / 1e9)))
                .put("schedules", row.failures().stream().flatMap(failing -> failing.bestSchedule().stream()).toList());
    }

    private Json leniencies() {
        Json byRule = new Json();
        tally().ledger().lenienciesByRule().forEach((rule, subjects) -> byRule.put(rule.id(), subjects));
        return byRule;
    }

    /** Returns true if the search has gone on after its first failure. */
    private boolean reportsSeveral() {
        return result.setup().budget().keepGoing()
                || result.failures().stream().anyMatch(failing -> !failing.endsSearch());
    }

    /** Returns no obligations after a failure, which has ended the search before it could meet them. */
    private List<Json> obligations() {
        if (!result.failures().isEmpty()) {
            return List.of();
        }
        return result.evidence().assessments().stream()
                .map(one -> new Json().put("name", one.name()).put("state", one.state().id()).put("reason",
                        one.reason()))
                .toList();
    }

    private static Json sweep(Matrix matrix) {
        return new Json()
                .put("summary", matrix.summary())
                .put("singleFaults", counts(matrix.singleFaults()))
                .put("secondFaults", counts(matrix.secondFaults()));
    }

    private static Json counts(Matrix part) {
        Json counts = new Json().put("calls", part.rows().size()).put("trials", part.cells().size());
        TrialStatus.REPORTED.forEach(status -> counts.put(status.id(), part.count(status)));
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
    private Tally tally() {
        return result.tally();
    }

    /**
     * Returns the search duration in seconds. The search continues after the first failure with {@code --keep-going}.
     */
    private double searchSeconds() {
        boolean wentOn = reportsSeveral() && !result.failures().isEmpty();
        return wentOn ? tally().nanos() / 1e9 : result.coverage().seconds();
    }

    private long deliveriesPerSecond() {
        return searchSeconds() > 0 ? (long) (tally().deliveries() / searchSeconds()) : 0;
    }

    private static Json rejected(FailureSummary failing) {
        return failing.problem() instanceof Problem.Unsupported unsupported
                ? JsonParts.rejected(unsupported)
                : JsonParts.rejected(failing.found().schedule().verification());
    }

    /** Returns the summary that is printed after the failures. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        if (interrupted) {
            lines.add("interrupted; the results so far were saved");
        }
        if (result.failures().isEmpty()) {
            lines.add(conclusion() + ": " + effort());
            if (tally().executions() > 0 && tally().executions() < FEW_EXECUTIONS && timeWasLimited()) {
                lines.add("short search: some bugs appear only once in "
                        + Quantity.of(FEW_EXECUTIONS, "execution") + "; increase --time");
            }
        } else {
            lines.add(effort());
        }
        lines.addAll(result.reach());
        result.failures().stream().filter(failing -> failing.minimized().isPresent() && !isFurtherFinding(failing))
                .forEach(failing -> lines.addAll(minimizedLines(failing)));
        result.failures().stream().map(failing -> failing.found().schedule())
                .filter(found -> found.verification().isConfirmed())
                .flatMap(found -> found.file().stream())
                .forEach(file -> lines.add(file.getFileName() + " was reproduced in a fresh JVM"));
        lines.addAll(distinctFailures());
        lines.addAll(signatures());
        result.report().flatMap(ReportPage::logBeside).ifPresent(log -> lines.add("log: " + log));
        result.report().ifPresent(page -> lines.add("report: " + page));
        return lines;
    }

    /** Returns true for a finding that is not the first. There may be many, and the summary page lists them. */
    private boolean isFurtherFinding(FailureSummary failing) {
        return !failing.endsSearch() && failing.replayable() && failing != result.primary().orElseThrow();
    }

    private String conclusion() {
        if (interrupted) {
            return "nothing was found";
        }
        return result.exit() == ExitCode.OK ? result.conclusion() : "inconclusive";
    }

    /** Returns the files that the {@linkplain #lines() summary} may name. */
    public Stream<Path> paths() {
        Stream<Path> pages = Stream.concat(Stream.of(result.report(), result.coverage().page()),
                result.warnings().stream().map(warning -> warning.explained().page())).flatMap(Optional::stream);
        return Stream.concat(pages, result.failures().stream().flatMap(failing -> failing.minimized().stream())
                .flatMap(MinimizerSummary::files));
    }

    /** Returns the line that is printed for a failure with {@code --quiet}. */
    public static String outcome(FailureSummary failing) {
        return failing.unsupportedAction().map("unsupported: "::concat).orElse(failing.problem().headline());
    }

    /** Returns a table with a row for each bug, if the search has kept going. */
    private List<String> distinctFailures() {
        if (!result.setup().budget().keepGoing() || result.failures().isEmpty()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>(List.of("    times  first after  distinct failure"));
        String indent = " ".repeat(lines.get(0).indexOf("distinct") + 2);
        for (FailureRow row : result.rows()) {
            String schedule = scheduleName(row.failures().get(0));
            lines.add(String.format(Locale.ROOT, "%9s  %11s  %s%s", row.count() == 0 ? "?" : Quantity.of(row.count()),
                    row.firstTime(), row.signature(), schedule));
            if (!row.needs().isEmpty()) {
                lines.add(indent + row.needs());
            }
            row.variants().forEach(variant -> lines
                    .add(indent + "also " + variant.found().kind().signature() + scheduleName(variant)));
        }
        return lines;
    }

    private static String scheduleName(FailureSummary failing) {
        return failing.bestSchedule().map(file -> "  (" + file.getFileName() + ")").orElse("");
    }

    /** Returns a table of the accepted failures, or the signature that a list of them lacks. */
    private List<String> signatures() {
        if (!result.setup().budget().keepGoing() && !result.failures().isEmpty()) {
            return result.failures().stream().map(failing -> failing.found().signature())
                    .filter(signature -> !signature.isEmpty() && !result.setup().accepted().listed().isEmpty())
                    .map(signature -> "its signature is not in the list of accepted failures: " + signature).toList();
        }
        SortedMap<String, Long> counts = new TreeMap<>(tally().statistics().signatures());
        counts.keySet().removeIf(signature -> !result.setup().accepted().accepts(signature));
        if (counts.isEmpty()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>(List.of("executions  failure signature"));
        counts.keySet().stream().sorted(Comparator.comparing(counts::get, Comparator.reverseOrder()))
                .limit(MAX_SIGNATURES).forEach(signature -> lines
                        .add(String.format(Locale.ROOT, "%,10d  %s  (accepted)", counts.get(signature), signature)));
        if (counts.size() > MAX_SIGNATURES) {
            lines.add("and " + Quantity.of(counts.size() - MAX_SIGNATURES) + " more: see 'signatures' in summary.json");
        }
        return lines;
    }

    /** Returns the mistakes and the missing evidence. An interrupted search is not expected to have all evidence. */
    public List<String> errors() {
        return interrupted && result.failures().isEmpty()
                ? List.of()
                : result.objections();
    }

    /** Describes a failure before minimization. */
    public static List<String> lines(FailureSummary failing) {
        List<String> lines = new ArrayList<>();
        if (failing.problem() instanceof Problem.Unsupported unsupported) {
            lines.add(unsupported.headline());
            lines.addAll(unsupported.details());
            lines.add(location(failing));
            return lines;
        }
        lines.add(failing.problem().headline());
        lines.add(location(failing));
        failing.violation().orElseThrow().advice().lines().forEach(advice -> lines.add("  " + advice));
        switch (failing.found().schedule().verification().status()) {
            case DIVERGED -> lines.add("  DOES NOT REPRODUCE: a strict replay in a fresh JVM diverged, so the target"
                    + " is not deterministic:");
            case UNSUPPORTED ->
                lines.add("  DOES NOT REPRODUCE: in a strict replay in a fresh JVM, the target performed an"
                        + " operation that cannot be controlled:");
            default -> {}
        }
        failing.found().schedule().verification().output().lines().forEach(line -> lines.add("    " + line));
        return lines;
    }

    /** Describes a minimized failure. Names its file unless it is the primary failure. */
    private List<String> minimizedLines(FailureSummary failing) {
        List<String> lines = new ArrayList<>(new MinimizeReport(failing.minimized().orElseThrow()).lines());
        if (failing != result.primary().orElseThrow()) {
            failing.found().schedule().file().ifPresent(file -> lines.set(0, file.getFileName() + " " + lines.get(0)));
        }
        if (failing.replayableMinimized().filter(small -> !small.effort().oneMinimal()).isPresent()) {
            lines.add(1, "  'heddle minimize' may shorten it further");
        }
        return lines;
    }

    private static String location(FailureSummary failing) {
        return String.format(Locale.ROOT, "  execution %,d, %s%s",
                failing.found().execution(), failing.found().schedule().size().length(),
                failing.found().schedule().file().map(file -> ", saved in " + file.resolveSibling("")).orElse(""));
    }

    private boolean timeWasLimited() {
        return !interrupted && result.setup().budget().timeNanos() != Long.MAX_VALUE
                && tally().executions() < result.setup().budget().executions();
    }

    private String effort() {
        // The planned trials come first, and are not counted as executions.
        boolean onlyTrials = tally().executions() == 0 && !result.failures().isEmpty();
        String work = onlyTrials ? "found by the planned trials" : Quantity.of(tally().finished(), "execution");
        return String.format(Locale.ROOT, "%s in %.1f s", work, searchSeconds());
    }

    private List<Json> violations(List<FailureSummary> failures) {
        return failures.stream()
                .filter(failing -> failing.violation().isPresent())
                .map(failing -> found(failing, JsonParts.violation(failing.violation().orElseThrow()))
                        .put("minimized", minimized(failing))
                        .put("signature", failing.found().signature())
                        .put("accept", failing.acceptingLine(result.setup().subject().target()).toString())
                        .put("report", failing.explained().page())
                        .put("explanation", failing.explanation()))
                .toList();
    }

    private static Optional<Json> minimized(FailureSummary failing) {
        return failing.minimized().map(summary -> new MinimizeReport(summary).json());
    }

    private Json found(FailureSummary failing, Json object) {
        return object
                .put("execution", failing.found().execution())
                .put("deliveries", failing.found().schedule().size().deliveries())
                .put("externals", failing.found().schedule().size().externals())
                .put("profile", failing.found().profile())
                .put("length", failing.found().schedule().size().length())
                .put("schedule", failing.found().schedule().file())
                .put("verified", failing.found().schedule().verification().confirmed());
    }
}
