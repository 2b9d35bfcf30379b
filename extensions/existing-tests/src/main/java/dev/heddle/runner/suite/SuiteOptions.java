package dev.heddle.runner.suite;

import dev.heddle.harness.invariant.coverage.ChangedLines;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.save.AcceptedFailures;
import dev.heddle.runner.schedule.RegressionSchedules;
import dev.heddle.runner.schedule.ScheduleFile;
import dev.heddle.runner.settings.InterleavingPlan;
import dev.heddle.runner.settings.SettingValues;
import dev.heddle.runner.settings.Settings;
import dev.heddle.runner.settings.SuiteBudget;
import dev.heddle.runner.verdict.TestVerdict.Warning;
import dev.heddle.system.suite.TestCheck;
import dev.heddle.system.suite.TestSelection;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The settings for a run of existing tests.
 *
 * @param kept the regression schedules, or the one schedule that replaces the search
 * @param out the directory for schedules and pages
 * @param replayCommand returns the command that replays a saved schedule
 * @param changes if present, only the tests that run these lines are searched
 * @param rewrites true to update the kept schedules for today's code
 */
public record SuiteOptions(
        TestClasses classes, InterleavingPlan plan, List<ScheduleFile> kept, AcceptedFailures known, Path out,
        Function<Path, String> replayCommand, Optional<ChangedLines> changes, boolean rewrites) {

    /** Creates the options for a search of all tests. */
    public SuiteOptions(TestClasses classes, InterleavingPlan plan, List<ScheduleFile> kept, AcceptedFailures known,
            Path out, Function<Path, String> replayCommand) {
        this(classes, plan, kept, known, out, replayCommand, Optional.empty(), false);
    }

    public SuiteOptions with(SuiteBudget budget) {
        return new SuiteOptions(classes, plan.with(budget), kept, known, out, replayCommand, changes, rewrites);
    }

    public SuiteOptions with(ChangedLines lines) {
        return new SuiteOptions(classes, plan, kept, known, out, replayCommand, Optional.of(lines), rewrites);
    }

    SuiteOptions withoutRewrites() {
        return new SuiteOptions(classes, plan, kept, known, out, replayCommand, changes, false);
    }

    /** Returns the options derived from the user's settings. */
    public static SuiteOptions of(
            TestClasses classes, SettingValues values, Path out, Function<Path, String> replayCommand) {
        Optional<ScheduleFile> only = values.find(Settings.SCHEDULE).map(file -> read(file.toString()));
        List<ScheduleFile> kept = only.map(List::of).orElseGet(() -> regressions(values.get(Settings.REGRESSIONS)));
        AcceptedFailures known = only.isPresent() ? values.accepted().forReplay() : values.accepted();
        return new SuiteOptions(classes, InterleavingPlan.of(values), kept, known, out, replayCommand, Optional.empty(),
                values.get(Settings.REWRITE));
    }

    /** Returns the test schedules in a directory, which need not exist. */
    private static List<ScheduleFile> regressions(Path directory) {
        return new RegressionSchedules(directory, TestSource::names).schedules().stream()
                .map(file -> ScheduleFile.read(file.toString()))
                .filter(saved -> TestSource.names(saved.schedule().header().target())).toList();
    }

    /**
     * Reads a test's schedule.
     *
     * @throws UsageException if the file is unreadable or belongs to a scenario
     */
    public static ScheduleFile read(String file) {
        ScheduleFile saved = ScheduleFile.read(file);
        Schedule schedule = saved.schedule();
        if (!TestSource.names(schedule.header().target())) {
            throw new UsageException(file + " is a schedule for the scenario " + schedule.header().target()
                    + ", not for a test; run it with the replay command");
        }
        return saved;
    }

    /** Returns the test that a schedule belongs to. */
    public static TestSelection subject(Schedule schedule) {
        return Interleaving.subject(schedule.header());
    }

    /**
     * Returns the accepted signatures for a check. The replay of one schedule shows its own problem, and any failure of
     * its test, even if they are accepted.
     */
    Predicate<String> accepted(String className, TestCheck check) {
        Set<String> listed = known.signaturesOfTest(className + "#" + check.test());
        Optional<TestCheck> replayed = kept.stream().map(ScheduleFile::schedule)
                .filter(schedule -> plan.executions() == 0
                        && subject(schedule).equals(new TestSelection(className, List.of(check.test()))))
                .map(schedule -> Interleaving.check(check.test(), schedule.header().targetOptions())).findAny();
        if (replayed.isEmpty()) {
            return listed::contains;
        }
        return signature -> !replayed.get().equals(check) && Warning.isQuestion(signature)
                && listed.contains(signature);
    }

    Interleaving defaultSchedule(TestSelection tests) {
        return Interleaving.fixed(tests, plan);
    }

    /** Returns true if all failures of a test are accepted. */
    boolean accepts(TestTally tally) {
        return known.growing() || tally.isListed();
    }
}
