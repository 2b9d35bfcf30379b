package dev.heddle.runner.check;

import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.harness.support.file.RegressionFile;
import dev.heddle.harness.support.file.WholeFile;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.minimizer.Minimized;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.pipeline.FuzzResult;
import dev.heddle.runner.pipeline.ScenarioFailure;
import dev.heddle.runner.pipeline.ScenarioSummary;
import dev.heddle.runner.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The rules that turn a search result into a test case result.
 *
 * @param regressions the directory in which the user keeps schedules
 * @param keep true to copy a failing schedule into that directory, false to show the command that copies it
 */
public record SearchJudge(FuzzResult result, Path regressions, boolean keep) {
    private static final List<String> NOT_DETERMINISTIC = List.of(
            "The schedule does not reproduce this violation with freshly loaded classes: the actors are not"
                    + " deterministic.",
            "The usual cause is state that outlives an execution: an object that the scenario method created,"
                    + " or a file. Run 'heddle audit' to find it.");

    /**
     * Evaluates a search.
     *
     * @param page the search's report page, or null
     * @throws UsageException if the scenario is invalid, or the search checked nothing
     */
    public CaseResult judge(Path page) {
        if (result.exit() == ExitCode.USAGE) {
            throw result.mistakes().get(0);
        }
        List<String> report = Stream.ofNullable(result.report()).map(file -> "report: " + file).toList();
        return result.primary().map(failing -> failure(failing).noting(result.caveats().ofFailure()).with(report))
                .orElseGet(() -> success(page));
    }

    private CaseResult success(Path page) {
        List<String> notes = new ArrayList<>(result.reach());
        notes.add(0, result.conclusion() + " in " + Quantity.of(result.search().tally().executions(), "execution"));
        if (page != null) {
            notes.add(new ScenarioSummary(result).pointer(page));
        }
        return CaseResult.passed(notes);
    }

    private CaseResult failure(ScenarioFailure failing) {
        ScenarioName scenario = ScenarioName.parse(result.options().header().target());
        long seed = result.options().header().seed();
        String origin = String.format(Locale.ROOT, "found by %s in execution %,d of seed %d", scenario.simpleName(),
                failing.original().execution(), seed);
        if (failing.uncontrolled() != null) {
            return CaseResult.rejected(failing.uncontrolled(), origin, failing.replayCommand());
        }
        Violation violation = failing.shortestViolation();
        List<String> what = new ArrayList<>(List.of(violation.headline(), "  " + origin));
        violation.advice().lines().forEach(advice -> what.add("  " + advice));
        if (failing.schedule() == null) {
            return CaseResult.failed(what, failing.explanation().body(),
                    List.of("the schedule could not be saved; it was printed to standard error instead"));
        } else if (!failing.replayable()) {
            String output = failing.verification().output();
            return CaseResult.failed(what,
                    output.isEmpty() ? NOT_DETERMINISTIC : List.of("This failure could not be replayed: " + output),
                    List.of("schedule: " + failing.schedule()));
        }
        what.add("  " + length(failing));
        List<String> nextSteps = new ArrayList<>(keeping(failing));
        nextSteps.addAll(CaseResult.replaying(failing.replayCommand()));
        return CaseResult.failed(what, failing.explanation().body(), nextSteps);
    }

    private static String length(ScenarioFailure failing) {
        if (failing.shortened()) {
            Minimized minimized = failing.minimized().minimized();
            return "minimized to " + minimized.execution().schedule().length() + " from "
                    + failing.original().schedule().length() + (minimized.oneMinimal() ? ", 1-minimal" : "")
                    + failing.minimized().earlyEnd();
        }
        boolean refused = failing.minimized() != null && failing.minimized().refusal() != null;
        return "not minimized" + (refused ? ": " + failing.minimized().refusal().message() : "");
    }

    /** Saves a replayable failure as a regression schedule, or explains how to. Returns the lines to show the user. */
    public List<String> keeping(ScenarioFailure failing) {
        String name = RegressionFile.name(ScenarioName.parse(result.options().header().target()).type(),
                failing.shortestViolation().invariant(), result.options().header().seed());
        try {
            return keeping(failing.shortest(),
                    RegressionFile.of(regressions, name, Files.readString(failing.shortest())));
        } catch (IOException e) {
            return List.of("cannot use the regression directory " + regressions + ": " + FileErrors.words(e));
        }
    }

    /**
     * Copies a schedule into the regression schedule directory, or returns the command that does so. Neither replaces
     * an existing file.
     */
    private List<String> keeping(Path file, RegressionFile target) throws IOException {
        if (target.kept()) {
            return List.of("it is already a regression schedule: " + target.file());
        } else if (keep) {
            Files.createDirectories(regressions);
            WholeFile.write(target.file(), Files.readAllBytes(file));
            return List.of("saved as " + target.file() + ": commit it so that every build replays it");
        }
        String directory = Files.isDirectory(regressions) ? "" : "mkdir -p " + regressions + " && ";
        return List.of("to replay it in every build, save it as a regression schedule:",
                "  " + directory + "cp -i " + file + " " + target.file());
    }
}
