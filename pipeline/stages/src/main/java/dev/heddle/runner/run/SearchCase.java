package dev.heddle.runner.run;

import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.harness.support.file.RegressionFile;
import dev.heddle.harness.support.file.WholeFile;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.runner.result.CaseResult;
import dev.heddle.runner.result.FailureSummary;
import dev.heddle.runner.result.MinimizerSummary;
import dev.heddle.runner.result.Problem;
import dev.heddle.runner.result.SavedSchedule;
import dev.heddle.runner.result.SearchSummary;
import dev.heddle.runner.schedule.ScenarioName;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The test case of a search. It has the status of the search, and adds an explanation and the next steps.
 *
 * @param regressions the directory in which the user keeps schedules
 * @param keep true to copy a failing schedule into that directory, false to show the command that copies it
 */
record SearchCase(SearchSummary search, Path regressions, boolean keep, RunObserver observer) {
    private static final List<String> NOT_DETERMINISTIC = List.of(
            "The schedule does not reproduce this violation with freshly loaded classes: the actors are not"
                    + " deterministic.",
            "The usual cause is state that outlives an execution: an object that the scenario method created,"
                    + " or a file. Run 'heddle audit' to find it.");

    /** Returns the result of a search that has run to its end. */
    CaseResult result() {
        if (search.status() == Status.INVALID) {
            return CaseResult.invalid(search.mistakes().get(0));
        }
        if (search.status() == Status.INCONCLUSIVE) {
            return CaseResult.inconclusive(search.whyInconclusive()).with(warningsAndAcceptance());
        }
        if (search.failures().isEmpty()) {
            return success();
        }
        FailureSummary primary = search.primary().orElseThrow();
        List<String> others = new ArrayList<>();
        search.failures().stream().filter(other -> other != primary && !other.endsSearch())
                .forEach(other -> others.add("also: " + other.problem().headline()));
        search.refusalsBesideFailure().ifPresent(others::add);
        others.addAll(warningsAndAcceptance());
        if (search.failures().size() + search.warnings().size() > 1) {
            search.coverage().page().ifPresent(page -> others.add("all failures are in " + page));
        }
        return failure(primary).causedBy(primary.problem()).noting(search.caveats().ofFailure()).with(others)
                .shownIn(search.report());
    }

    /** Returns the result of a search that was stopped, with its failure if it had found one. */
    CaseResult interrupted() {
        List<String> details = new ArrayList<>();
        if (!search.failures().isEmpty()) {
            CaseResult soFar = result();
            details.add(soFar.message());
            details.addAll(soFar.details());
        }
        return CaseResult.of(Status.INTERRUPTED, Verdict.INTERRUPTED.reason(), details);
    }

    private CaseResult success() {
        List<String> notes = new ArrayList<>(search.reach());
        notes.add(0, search.conclusion() + " in " + Quantity.of(search.tally().finished(), "execution"));
        search.pointer().ifPresent(notes::add);
        notes.addAll(warningsAndAcceptance());
        return CaseResult.passed(notes);
    }

    private List<String> warningsAndAcceptance() {
        List<String> lines = new ArrayList<>();
        search.warnings().forEach(warning -> lines.addAll(warning.warningLines()));
        search.howToAccept().ifPresent(lines::add);
        search.acceptingLines().forEach(line -> lines.add("  " + line));
        return lines;
    }

    private CaseResult failure(FailureSummary failing) {
        String origin = String.format(Locale.ROOT, "found by %s in execution %,d of seed %d", scenario().simpleName(),
                failing.found().execution(), search.setup().subject().seed());
        if (failing.problem() instanceof Problem.Unsupported unsupported) {
            return CaseResult.unsupported(unsupported, origin, failing.explained().replay());
        }
        Problem.Violated violation = failing.shortestViolation();
        List<String> what = new ArrayList<>(List.of(violation.headline(), "  " + origin));
        violation.advice().lines().forEach(advice -> what.add("  " + advice));
        SavedSchedule found = failing.found().schedule();
        if (found.file().isEmpty()) {
            return CaseResult.failed(failing.status(), what, failing.explained().steps(),
                    List.of("the schedule could not be saved; it was printed to standard error instead"));
        }
        if (!failing.replayable()) {
            String output = found.verification().output();
            return CaseResult.failed(failing.status(), what,
                    output.isEmpty() ? NOT_DETERMINISTIC : List.of("This failure could not be replayed: " + output),
                    List.of("schedule: " + found.file().get()));
        }
        what.add("  " + length(failing));
        List<String> nextSteps = new ArrayList<>(keepOrAdvise(failing));
        if (keep) {
            nextSteps.forEach(observer::kept);
        }
        nextSteps.addAll(CaseResult.replaying(failing.explained().replay()));
        return CaseResult.failed(failing.status(), what, failing.explained().steps(), nextSteps);
    }

    private ScenarioName scenario() {
        return ScenarioName.parse(search.setup().subject().target());
    }

    private static String length(FailureSummary failing) {
        if (failing.minimized().orElse(null) instanceof MinimizerSummary.Abandoned abandoned) {
            return "not minimized: " + abandoned.reason();
        }
        if (failing.replayableMinimized().isEmpty()) {
            return "not minimized";
        }
        MinimizerSummary.Reduced reduced = failing.replayableMinimized().get();
        return "minimized to " + reduced.shortest().schedule().size().length() + " from "
                + failing.found().schedule().size().length() + (reduced.effort().oneMinimal() ? ", 1-minimal" : "")
                + reduced.effort().earlyEnd();
    }

    /** Saves a replayable failure as a regression schedule, or explains how to. Returns the lines to show the user. */
    private List<String> keepOrAdvise(FailureSummary failing) {
        Path shortest = failing.bestSchedule().orElseThrow();
        String name = RegressionFile.name(
                scenario().type(), failing.shortestViolation().invariant(), search.setup().subject().seed());
        try {
            return keepOrAdvise(shortest, RegressionFile.of(regressions, name, Files.readString(shortest)));
        } catch (IOException e) {
            return List.of("cannot use the regression directory " + regressions + ": " + FileErrors.words(e));
        }
    }

    /**
     * Copies a schedule into the regression schedule directory, or returns the command that does so. Neither replaces
     * an existing file.
     */
    private List<String> keepOrAdvise(Path file, RegressionFile target) throws IOException {
        if (target.kept()) {
            return List.of("it is already a regression schedule: " + target.file());
        }
        if (keep) {
            Files.createDirectories(regressions);
            WholeFile.write(target.file(), Files.readAllBytes(file));
            return List.of("saved as " + target.file() + ": commit it so that every build replays it");
        }
        String directory = Files.isDirectory(regressions) ? "" : "mkdir -p " + regressions + " && ";
        return List.of("to replay it in every build, save it as a regression schedule:",
                "  " + directory + "cp -i " + file + " " + target.file());
    }
}
