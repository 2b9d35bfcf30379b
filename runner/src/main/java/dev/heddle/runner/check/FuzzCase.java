package dev.heddle.runner.check;

import dev.heddle.harness.fuzz.CampaignOptions;
import dev.heddle.harness.fuzz.CorpusPlace;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.minimizer.Minimized;
import dev.heddle.runner.Distribution;
import dev.heddle.runner.FuzzResult;
import dev.heddle.runner.FuzzRun;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.RunContext;
import dev.heddle.runner.RunControl;
import dev.heddle.runner.RunFiles;
import dev.heddle.runner.RunListener;
import dev.heddle.runner.SavedFind;
import dev.heddle.runner.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Runs random executions of the scenario. A violation is saved, verified and minimized. */
record FuzzCase(Check check, ScenarioName scenario, LoadedScenario loaded, Verdict verdict) implements Runnable {
    private static final List<String> NOT_DETERMINISTIC = List.of(
            "The schedule does not reproduce this violation with freshly loaded classes: the actors are not"
                    + " deterministic.",
            "Usual reasons: state in static fields, or iteration over a Set.of or HashSet. 'heddle audit' finds the"
                    + " reason.");

    static final RunListener NOTES = new RunListener() {
        @Override
        public void note(String message) {
            System.err.println("heddle: " + message);
        }
    };

    @Override
    public void run() {
        ResolvedTarget target = check.open(loaded, scenario);
        CampaignOptions options = check.campaign(target);
        RunContext context = new RunContext(NOTES, RunControl.NONE, new FreshLoaderVerifier(loaded, verdict));
        RunFiles files = RunFiles.in(folder(), options.header(), NOTES::note);
        FuzzRun.Plan plan = new FuzzRun.Plan(options, false, Long.MAX_VALUE, Distribution.NONE);
        FuzzResult result = new FuzzRun(context, target, files, plan).run();
        result.primary().ifPresent(find -> {
            throw failure(find, target);
        });
        if (result.unchecked().everything()) {
            throw new UsageException(
                    "this test checked nothing: " + String.join("; ", result.unchecked().clauses()));
        }
        result.unchecked().clauses().forEach(clause -> NOTES.note("not checked: " + clause));
        result.undecided().forEach(NOTES::note);
    }

    private Error failure(SavedFind find, ResolvedTarget target) {
        String origin = String.format(Locale.ROOT, "found by %s in execution %,d of seed %d", scenario.simpleName(),
                find.find().execution(), check.seed());
        if (find.error() != null) {
            throw new UsageException(
                    find.error().getMessage() + "; the schedule so far is " + find.schedule(), find.error());
        } else if (find.uncontrolled() != null) {
            return verdict.rejected(find.uncontrolled(), origin, find.schedule());
        }
        List<String> what = new ArrayList<>(List.of(find.shortestViolation().headline(), "  " + origin));
        find.violation().advice().lines().forEach(advice -> what.add("  " + advice));
        if (find.schedule() == null) {
            return verdict.failure(what, explanation(find, target),
                    List.of("the schedule could not be saved; it was printed to standard error instead"));
        } else if (!find.replayable()) {
            String output = find.verification().output();
            return verdict.failure(what,
                    output.isEmpty() ? NOT_DETERMINISTIC : List.of("The replay of this find failed: " + output),
                    List.of("the schedule: " + find.schedule()));
        }
        what.add("  " + length(find));
        List<String> next = new ArrayList<>(keeping(find.shortest(), find.shortestViolation()));
        next.add("replay it alone:");
        next.add("  " + verdict.replay(find.shortest()));
        return verdict.failure(what, explanation(find, target), next);
    }

    private static String length(SavedFind find) {
        if (find.shortened()) {
            Minimized minimized = find.minimized().minimized();
            return "minimized to " + minimized.execution().schedule().length() + ": from "
                    + find.find().schedule().length() + (minimized.oneMinimal() ? ", 1-minimal" : "");
        }
        boolean refused = find.minimized() != null && find.minimized().refusal() != null;
        return "not minimized" + (refused ? ": " + find.minimized().refusal().message() : "");
    }

    private static List<String> explanation(SavedFind find, ResolvedTarget target) {
        Schedule shortest =
                find.shortened() ? find.minimized().minimized().execution().schedule() : find.find().schedule();
        return Verdict.lines(target.traceFormatter().of(shortest, find.shortestViolation()));
    }

    /** Returns instructions for keeping the schedule in the corpus without replacing an existing file. */
    private List<String> keeping(Path file, Violation violation) {
        String name = CorpusPlace.name(scenario.type(), violation.invariant(), check.seed());
        CorpusPlace place;
        try {
            place = CorpusPlace.of(check.corpus(), name, Files.readString(file));
        } catch (IOException e) {
            return List.of(
                    "cannot read the corpus " + check.corpus() + ": " + e.getMessage());
        }
        if (place.kept()) {
            return List.of("it is in the corpus already: " + place.file());
        }
        String folder = Files.isDirectory(check.corpus()) ? "" : "mkdir -p " + check.corpus() + " && ";
        return List.of("keep it, so that each build replays it first:",
                "  " + folder + "cp -i " + file + " " + place.file());
    }

    /** Returns the test's folder below the output folder of the build. */
    private Path folder() {
        return BuildTool.present().output().resolve("heddle").resolve(verdict.testClass() + "." + verdict.method());
    }
}
