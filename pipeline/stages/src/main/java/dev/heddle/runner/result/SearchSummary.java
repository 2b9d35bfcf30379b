package dev.heddle.runner.result;

import static java.util.function.Predicate.not;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.coverage.Caveats;
import dev.heddle.harness.search.Pressure;
import dev.heddle.harness.search.Tally;
import dev.heddle.harness.search.ledger.FailureHistory;
import dev.heddle.harness.search.ledger.Matrix;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.runner.obligation.EvidenceLines;
import dev.heddle.runner.obligation.SearchEvidence;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.save.AcceptingLine;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.runner.verdict.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of a scenario's search, or the sum of its shards.
 *
 * @param evidence the facts that determine the verdict if there is no failure
 * @param failures the failures in execution order
 * @param warnings the questions, and the violations that known defects excuse
 */
public record SearchSummary(SearchSetup setup, SearchEvidence evidence, List<FailureSummary> failures,
        List<FailureSummary> warnings, Coverage coverage) {
    private static final int MAX_FAULTS_NAMED = 6;

    /**
     * The extent of the search.
     *
     * @param seconds the time from the start of the process to the first failure, or to the end of the search
     * @param lines a sentence on line coverage; empty if that was not measured
     * @param remarks the remarks on the code under test
     * @param page the summary page; empty if it could not be written
     */
    public record Coverage(double seconds, String lines, LastGrowth growth, List<Remark> remarks,
            Optional<Path> page) {}

    public SearchSummary {
        Stream.of(setup, evidence, coverage).forEach(Objects::requireNonNull);
        failures = List.copyOf(failures);
        warnings = List.copyOf(warnings);
    }

    /** Returns this result as that of a shard, with the settings that the other shards must share. */
    public SearchSummary sharing(SortedMap<String, String> settings) {
        return new SearchSummary(setup.sharing(settings), evidence, failures, warnings, coverage);
    }

    SearchSummary withPage(Optional<Path> page) {
        return new SearchSummary(
                setup, evidence, failures, warnings,
                new Coverage(coverage.seconds, coverage.lines, coverage.growth, coverage.remarks, page));
    }

    public Tally tally() {
        return evidence.tally();
    }

    /** Returns the line that points the user to the summary page. */
    public Optional<String> pointer() {
        return coverage.page.map(page -> (coverage.lines.isEmpty() ? "coverage" : coverage.lines) + ": see " + page);
    }

    /** Returns the report page for the primary failure. */
    public Optional<Path> report() {
        return primary().flatMap(failure -> failure.explained().page());
    }

    /** Returns the failure that determines the result of the run, if there is one. */
    public Optional<FailureSummary> primary() {
        return failures.stream().min(FailureSummary.PRECEDENCE);
    }

    /** Returns the distinct failures. Only a search that keeps going has several failures of one bug. */
    public List<FailureRow> rows() {
        return rowsOfAllProcesses().stream().filter(row -> !row.failures().isEmpty()).toList();
    }

    /** Returns the {@link #rows}, and those of which a running search has only the counts of other processes. */
    List<FailureRow> rowsOfAllProcesses() {
        if (!setup.budget().keepGoing()) {
            return failures.stream().map(one -> new FailureRow(
                    new FailureGroups.Group(List.of(one.asMember()), Optional.empty()), List.of(one))).toList();
        }
        FailureHistory history = tally().statistics().history();
        return FailureGroups.of(failures.stream().map(FailureSummary::asMember).toList(), history).stream()
                .map(group -> new FailureRow(group, failuresOf(group))).toList();
    }

    /** Returns the failure that stands for each row. */
    public List<FailureSummary> distinctFailures() {
        return rows().stream().map(row -> row.failures().get(0)).toList();
    }

    private List<FailureSummary> failuresOf(FailureGroups.Group group) {
        return group.shown().stream()
                .flatMap(kind -> failures.stream().filter(one -> one.found().kind().equals(kind))).toList();
    }

    /** Returns a verdict for each distinct failure, and one for all accepted failures if there are any. */
    public List<TestVerdict> verdicts() {
        String target = setup.subject().target();
        List<TestVerdict> verdicts =
                new ArrayList<>(distinctFailures().stream().map(one -> one.verdict(target)).toList());
        List<String> accepted =
                tally().statistics().signatures().keySet().stream().filter(setup.accepted()::accepts).toList();
        if (!accepted.isEmpty()) {
            verdicts.add(new TestVerdict(target, "", Status.KNOWN,
                    new TestVerdict.Executions(0, 0, null, 0, Set.copyOf(accepted)),
                    "has " + Quantity.of(accepted.size(), "accepted failure"), accepted, null));
        }
        return verdicts;
    }

    /** Returns the findings that a correct program might have, and that the user has not accepted. */
    public List<FailureSummary> questions() {
        return warnings.stream().filter(warning -> !warning.violation().orElseThrow().isExcusable()).toList();
    }

    /** Returns the lines that accept the known defects among the failures, and then the questions. */
    public List<AcceptingLine> acceptingLines() {
        Stream<FailureSummary> defects = failures.stream().filter(failure -> failure.defect().isPresent());
        return Stream.concat(defects, questions().stream()).map(one -> one.acceptingLine(setup.subject().target()))
                .distinct().toList();
    }

    /** Returns the sentence that introduces the {@link #acceptingLines}, if there are any. */
    public Optional<String> howToAccept() {
        if (acceptingLines().isEmpty()) {
            return Optional.empty();
        }
        boolean hasDefects = failures.stream().anyMatch(failure -> failure.defect().isPresent());
        String subject = Stream.of(hasDefects ? "a known defect" : "", questions().isEmpty() ? "" : "a question")
                .filter(not(String::isEmpty)).collect(Collectors.joining(" or "));
        return Optional.of(AcceptingLine.advice(subject));
    }

    /** Returns the status of the primary failure. Without a failure, the questions and the evidence decide. */
    public Status status() {
        if (failures.isEmpty() && !questions().isEmpty()) {
            return Status.INCONCLUSIVE;
        }
        return primary().map(FailureSummary::status).orElseGet(() -> Verdict.ofSearch(evidence).status());
    }

    /** Returns the exit code of the run. */
    public int exit() {
        return status().exit();
    }

    /** Returns a short summary of a search that found no failures, or only accepted ones. */
    public String conclusion() {
        boolean isClean = tally().statistics().signatures().isEmpty() && warnings.isEmpty();
        return isClean ? "no violation" : "no other violation";
    }

    /** Returns the mistakes in the scenario or the settings, for which the exit code is {@link ExitCode#USAGE}. */
    public List<Problem.Mistake> mistakes() {
        return failures.stream().map(FailureSummary::problem).filter(Problem.Mistake.class::isInstance)
                .map(Problem.Mistake.class::cast).toList();
    }

    /** Returns the lines that say which evidence is missing; empty if the search has a failure. */
    public List<String> missingEvidence() {
        return failures.isEmpty() ? new EvidenceLines(evidence).ofInconclusive() : List.of();
    }

    /** Returns the sentence that counts the open questions; empty if there is none, or the search has a failure. */
    public Optional<String> openQuestions() {
        if (questions().isEmpty() || !failures.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Quantity.of(questions().size(), "question is", "questions are")
                + " open: a correct program might do this, so fix it or accept it");
    }

    /** Returns the reasons why a search without a failure does not pass. */
    public List<String> whyInconclusive() {
        return Stream.concat(openQuestions().stream(), missingEvidence().stream()).toList();
    }

    /** Returns the reasons, other than violations, why the search does not pass. */
    public List<String> objections() {
        return Stream.concat(mistakes().stream().map(Problem::headline), whyInconclusive().stream()).toList();
    }

    /**
     * Returns lines describing what the search covered: its simulated time, and what it left unchecked or undecided.
     */
    public List<String> reach() {
        List<String> lines = new ArrayList<>();
        refusalsBesideFailure().ifPresent(lines::add);
        if (exit() != ExitCode.VIOLATION || setup.budget().keepGoing()) {
            lines.add(tally().statistics().line());
            lines.addAll(pressure());
        }
        if (failures.isEmpty() || setup.budget().keepGoing()) {
            steered().ifPresent(lines::add);
        }
        if (exit() == ExitCode.OK) {
            lines.addAll(proof());
        }
        if (failures.isEmpty() || setup.budget().keepGoing()) {
            sweep().ifPresent(matrix -> lines.add("sweep: " + matrix.summary()));
        }
        // The other gaps may only mean that the search has ended early.
        List<String> gaps =
                exit() == ExitCode.OK ? evidence.gaps() : tally().ledger().uncompared();
        if (!gaps.isEmpty()) {
            lines.add("not checked: " + String.join("; ", gaps));
        }
        uncompared().ifPresent(clause -> lines.add("not covered: " + clause));
        if (failures.isEmpty()) {
            lines.addAll(caveats().lines());
        } else {
            tally().statistics().texts(Remark.Topic.BLOCKED_CALL)
                    .forEach(refusal -> lines.add("blocked: the application " + refusal));
            lines.addAll(caveats().ofFailure());
        }
        tally().statistics().undecided().forEach((id, count) -> lines.add(id + ": undecided in "
                + Quantity.of(count, "execution") + " (a limit was reached, or a handler did not return)"));
        return lines;
    }

    /** Returns the lines that say how hard a system of several nodes was pushed. */
    private List<String> pressure() {
        Pressure pressure = tally().statistics().pressure();
        List<String> lines = new ArrayList<>(pressure.line().stream().toList());
        // Commands that expect no reply show nothing about serving.
        pressure.weaknesses(2 * tally().replies() > tally().commands())
                .forEach(clause -> lines.add("weak search: " + clause));
        return lines;
    }

    /** Returns the line about refused requests, which a violation would hide because it decides the result. */
    public Optional<String> refusalsBesideFailure() {
        return exit() == ExitCode.VIOLATION ? evidence.refusedInList() : Optional.empty();
    }

    private Optional<String> steered() {
        long steered = tally().statistics().count(new Remark(Remark.Topic.STEERED, ""));
        return steered == 0 ? Optional.empty()
                : Optional.of(Quantity.of(steered, "execution") + " left out faults that frequent failures need");
    }

    /** Returns the evidence for a pass, and the bounds that limit it. */
    List<String> proof() {
        List<String> lines = new ArrayList<>(new EvidenceLines(evidence).ofPass());
        lines.add(exercised());
        lines.add("bounds: " + String.join("; ", setup.budget().bounds()));
        return lines;
    }

    /** Returns the results of the sweep, or empty if it had no trials, or the scenario has a mistake. */
    public Optional<Matrix> sweep() {
        Matrix matrix = tally().ledger().matrix();
        if (matrix.cells().isEmpty() || exit() == ExitCode.USAGE) {
            return Optional.empty();
        }
        return Optional.of(matrix);
    }

    public Caveats caveats() {
        Set<Remark> remarks = new HashSet<>(tally().statistics().coverage().remarks());
        remarks.addAll(coverage.remarks);
        return new Caveats(remarks);
    }

    /** Returns descriptions of everything that the search could not test. */
    public List<String> notCovered() {
        return Stream.of(uncompared().stream().toList(), evidence.gaps(), caveats().notCovered()).flatMap(List::stream)
                .toList();
    }

    /** Describes the comparisons that a failed search has left. Without a failure, they make it inconclusive. */
    private Optional<String> uncompared() {
        if (exit() != ExitCode.VIOLATION) {
            return Optional.empty();
        }
        String remedy = setup.budget().keepGoing() ? "increase the budget" : "fix or accept it, or set keepGoing";
        return evidence.uncompared().map(left -> left + ", which the search did not compare with serial runs before it"
                + " ended with a failure; " + remedy);
    }

    /** Returns the names of the faults that were enabled but never affected the target. */
    public List<String> idleFaults() {
        return setup.faults().enabled().stream()
                .filter(fault -> !tally().statistics().texts(Remark.Topic.FAULT).contains(fault)).toList();
    }

    private String exercised() {
        Tally tally = tally();
        List<String> enabled = setup.faults().enabled();
        List<String> acted = enabled.stream().filter(tally.statistics().texts(Remark.Topic.FAULT)::contains).toList();
        long withFaults = tally.statistics().withFaults();
        String where = withFaults == 0 ? " in trials" : " in " + Quantity.of(withFaults, "execution");
        List<String> clauses = new ArrayList<>();
        clauses.add(
                Quantity.of(tally.commands(), "command") + " with " + Quantity.of(tally.replies(), "reply", "replies"));
        clauses.add(acted.isEmpty() ? "no faults" : String.join(", ", acted) + where);
        if (!idleFaults().isEmpty()) {
            clauses.add("enabled, but had no effect: " + String.join(", ", idleFaults()));
        }
        if (!setup.faults().disabled().isEmpty()) {
            clauses.add("not exercised: " + Excerpt.ofList(setup.faults().disabled(), MAX_FAULTS_NAMED));
        }
        return "exercised: " + String.join("; ", clauses);
    }
}
