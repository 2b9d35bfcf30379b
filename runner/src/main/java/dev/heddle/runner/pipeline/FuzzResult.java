package dev.heddle.runner.pipeline;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.coverage.Caveats;
import dev.heddle.harness.search.SearchOptions;
import dev.heddle.harness.search.Tally;
import dev.heddle.harness.search.sweep.Matrix;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.search.ScenarioSearch;
import dev.heddle.runner.verdict.SearchEvidence;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.runner.verdict.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The result of a search.
 * @param evidence the facts that determine the verdict if there is no failure
 * @param failures the failures in execution order
 */
public record FuzzResult(
        FuzzRun.Plan plan, ScenarioSearch.Result search, List<ScenarioFailure> failures, SearchEvidence evidence) {
    public SearchOptions options() {
        return plan.options();
    }

    /** Returns the report page for the primary failure, or null. */
    public Path report() {
        return primary().map(ScenarioFailure::page).orElse(null);
    }

    /** Returns the failure that determines the result of the run, if there is one. */
    public Optional<ScenarioFailure> primary() {
        return primary(failures);
    }

    static Optional<ScenarioFailure> primary(List<ScenarioFailure> failures) {
        // Exceeding a limit depends on the machine's speed, so violations take precedence.
        return failures.stream().min(Comparator.comparing(ScenarioFailure::exceedsLimit)
                .thenComparingInt(failing -> ExitCode.rank(failing.exit())));
    }

    /** Returns a verdict for each failure, and one for all accepted failures if there are any. */
    public List<TestVerdict> verdicts() {
        List<TestVerdict> verdicts = new ArrayList<>(failures.stream().map(ScenarioFailure::verdict).toList());
        List<String> accepted =
                search.tally().statistics().signatures().keySet().stream().filter(plan::accepts).toList();
        if (!accepted.isEmpty()) {
            verdicts.add(new TestVerdict(options().header().target(), "", TestVerdict.Kind.KNOWN,
                    new TestVerdict.Executions(0, 0, null, 0, false, Set.copyOf(accepted)),
                    "has " + Quantity.of(accepted.size(), "accepted failure"), accepted, null));
        }
        return verdicts;
    }

    /** Returns the exit code of the run. */
    public int exit() {
        return primary().map(ScenarioFailure::exit).orElseGet(() -> Verdict.ofSearch(evidence).exit());
    }

    /** Returns a short summary of a search that found no failures, or only accepted ones. */
    public String conclusion() {
        return search.tally().statistics().signatures().isEmpty() ? "no violation" : "no other violation";
    }

    /** Returns the mistakes in the scenario or the settings, for which the exit code is {@link ExitCode#USAGE}. */
    public List<UsageException> mistakes() {
        if (failures.isEmpty()) {
            Verdict verdict = Verdict.ofSearch(evidence);
            return verdict.passed() ? List.of() : List.of(new UsageException(verdict.reason()));
        }
        return failures.stream().filter(failing -> failing.error() != null).map(FuzzResult::mistake).toList();
    }

    private static UsageException mistake(ScenarioFailure failing) {
        String schedule = failing.schedule() == null
                ? ""
                : "; the partial schedule is " + failing.schedule().toString().replace('\\', '/');
        return new UsageException(failing.error().getMessage() + schedule, failing.error());
    }

    /**
     * Returns lines describing what the search covered: its simulated time, and what it left unchecked or undecided.
     */
    public List<String> reach() {
        List<String> lines = new ArrayList<>();
        if (exit() != ExitCode.VIOLATION || options().keepGoing()) {
            lines.add(search.tally().statistics().line());
        }
        if (exit() == ExitCode.OK && (options().run().limits().timed() || !idleFaults().isEmpty())) {
            lines.add(exercised());
        }
        sweep().filter(matrix -> failures.isEmpty() || options().keepGoing())
                .ifPresent(matrix -> lines.add("sweep: " + matrix.summary()));
        if (exit() == ExitCode.OK && !evidence.gaps().isEmpty()) {
            lines.add("not checked: " + String.join("; ", evidence.gaps()));
        }
        if (failures.isEmpty()) {
            lines.addAll(caveats().lines());
        } else {
            search.tally().statistics().texts(Remark.Topic.BLOCKED_CALL)
                    .forEach(refusal -> lines.add("blocked: the application " + refusal));
            lines.addAll(caveats().ofFailure());
        }
        search.tally().statistics().undecided().forEach((id, count) -> lines.add(id + ": undecided in "
                + Quantity.of(count, "execution") + " (a limit was reached, or a handler did not return)"));
        return lines;
    }

    /** Returns the results of the sweep, or empty if it had no trials, or the search has checked too little. */
    public Optional<Matrix> sweep() {
        return Optional.of(search.tally().statistics().sweep())
                .filter(matrix -> !matrix.cells().isEmpty() && exit() != ExitCode.USAGE);
    }

    public Caveats caveats() {
        Set<Remark> remarks = new HashSet<>(search.tally().statistics().remarks().keySet());
        remarks.addAll(search.code().remarks());
        return new Caveats(remarks);
    }

    /** Returns descriptions of everything that the search could not test. */
    public List<String> notCovered() {
        return Stream.concat(evidence.gaps().stream(), caveats().notCovered().stream()).toList();
    }

    /** Returns the names of the faults that were enabled but never affected the target. */
    public List<String> idleFaults() {
        return Faults.ids(options().settings().faults()).stream()
                .filter(fault -> !search.tally().statistics().texts(Remark.Topic.FAULT).contains(fault)).toList();
    }

    private String exercised() {
        Tally tally = search.tally();
        List<String> on = Faults.ids(options().settings().faults());
        List<String> acted = on.stream().filter(tally.statistics().texts(Remark.Topic.FAULT)::contains).toList();
        List<String> off = new ArrayList<>(Faults.ids(Faults.all(options().header().network())));
        off.removeAll(on);
        return "exercised: " + Quantity.of(tally.commands(), "command") + " with "
                + Quantity.of(tally.replies(), "reply", "replies") + "; " + (acted.isEmpty() ? "no faults"
                        : String.join(", ", acted) + " in " + Quantity.of(tally.statistics().withFaults(), "execution"))
                + (acted.equals(on) ? "" : "; enabled, but had no effect: " + String.join(", ", idleFaults()))
                + (off.isEmpty() ? "" : "; not exercised: " + String.join(", ", off));
    }
}
