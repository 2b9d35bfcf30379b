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
import dev.heddle.system.suite.TestSelection;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The settings for a run of existing tests.
 *
 * @param kept the schedules that are replayed first
 * @param out the directory for schedules and pages
 * @param replayCommand returns the command that replays a saved schedule
 * @param changes if present, only the tests that run these lines are searched
 */
public record SuiteOptions(
        TestClasses classes, InterleavingPlan plan, List<Schedule> kept, AcceptedFailures known, Path out,
        Function<Path, String> replayCommand, Optional<ChangedLines> changes) {

    /** Creates the options for a search of all tests. The schedules of accepted failures are added to those kept. */
    public SuiteOptions(TestClasses classes, InterleavingPlan plan, List<Schedule> kept, AcceptedFailures known,
            Path out, Function<Path, String> replayCommand) {
        this(classes, plan, Stream.concat(kept.stream(), known.schedules().stream()).toList(), known, out,
                replayCommand, Optional.empty());
    }

    public SuiteOptions with(SuiteBudget budget) {
        return new SuiteOptions(classes, plan.with(budget), kept, known, out, replayCommand, changes);
    }

    public SuiteOptions with(ChangedLines lines) {
        return new SuiteOptions(classes, plan, kept, known, out, replayCommand, Optional.of(lines));
    }

    /** Returns the options derived from the user's settings. */
    public static SuiteOptions of(
            TestClasses classes, SettingValues values, Path out, Function<Path, String> replayCommand) {
        Optional<Schedule> only = values.find(Settings.SCHEDULE).map(file -> read(file.toString()));
        InterleavingPlan plan = InterleavingPlan.of(values);
        List<Schedule> kept = only.map(List::of).orElseGet(() -> regressions(values.get(Settings.REGRESSIONS)));
        return new SuiteOptions(
                classes, plan, kept, only.isPresent() ? AcceptedFailures.NONE : values.accepted(), out, replayCommand);
    }

    /** Returns the test schedules in a directory, which need not exist. */
    private static List<Schedule> regressions(Path directory) {
        return new RegressionSchedules(directory, TestSource::names).schedules().stream()
                .map(file -> ScheduleFile.read(file.toString()).schedule())
                .filter(schedule -> TestSource.names(schedule.header().target())).toList();
    }

    /**
     * Reads a test's schedule.
     *
     * @throws UsageException if the file is unreadable or belongs to a scenario
     */
    public static Schedule read(String file) {
        Schedule schedule = ScheduleFile.read(file).schedule();
        if (!TestSource.names(schedule.header().target())) {
            throw new UsageException(file + " is a schedule for the scenario " + schedule.header().target()
                    + ", not for a test; run it with the replay command");
        }
        return schedule;
    }

    /** Returns the test that a schedule belongs to. */
    public static TestSelection subject(Schedule schedule) {
        return Interleaving.subject(schedule.header());
    }

    Interleaving defaultSchedule(TestSelection tests) {
        return Interleaving.fixed(tests, plan);
    }

    /** Returns true if all failures of a test are accepted. */
    boolean accepts(TestTally tally) {
        return known.growing() || tally.isListed();
    }
}
