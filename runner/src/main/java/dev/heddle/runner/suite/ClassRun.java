package dev.heddle.runner.suite;

import dev.heddle.harness.fuzz.WallClock;
import dev.heddle.harness.schedule.Quantity;
import dev.heddle.harness.suite.TestFailure;
import dev.heddle.harness.suite.TestProgram;
import dev.heddle.harness.suite.TestProgress;
import dev.heddle.harness.suite.TestSelection;
import dev.heddle.runner.suite.TestVerdict.Kind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** One run of a test class, which turns the results of its executions into verdicts. */
final class ClassRun {
    private static final int STACK_LINES = 8;

    private final TestExecutor executor;
    private final TestSelection selection;
    private final FailureFiles files;
    private final BooleanSupplier stopped;
    private boolean repeatable = true;
    private double secondsPerTest;

    /** For each test that has ended on the plain runtime, true if it has passed. Null until it is needed. */
    private Map<String, Boolean> plain;

    /** @param stopped returns true if the run has to end early */
    ClassRun(TestExecutor executor, TestSelection selection, FailureFiles files, BooleanSupplier stopped) {
        this.executor = executor;
        this.selection = selection;
        this.files = files;
        this.stopped = stopped;
    }

    List<TestVerdict> verdicts() {
        long start = WallClock.nanos();
        Map<String, TestTally> tallies = ClassSearch.run(executor, selection, files.options(), stopped);
        TestTally ofFixture = Objects.requireNonNullElseGet(tallies.remove(TestProgress.FIXTURE), TestTally::new);
        secondsPerTest = (WallClock.nanos() - start) / 1e9 / Math.max(1, tallies.size());
        TestVerdict fixture = verdict(TestProgress.FIXTURE, ofFixture);
        boolean sound = fixture.message().isEmpty();
        List<TestVerdict> verdicts = new ArrayList<>(sound ? List.of() : List.of(fixture));
        tallies.forEach((test, tally) -> {
            TestVerdict own = verdict(test, tally);
            verdicts.add(sound || tally.skipped || !own.message().isEmpty() ? own : afterFixture(fixture, own, tally));
        });
        return verdicts;
    }

    /** Returns false if a failure has not occurred again in the same order. */
    boolean wasRepeatable() {
        return repeatable;
    }

    private TestVerdict afterFixture(TestVerdict fixture, TestVerdict own, TestTally tally) {
        if (fixture.outcome() == Kind.REJECTED) {
            return of(own.test(), Kind.REJECTED, tally, "needs a fixture that cannot be controlled", List.of());
        }
        return own.outcome() == Kind.SKIPPED
                ? of(own.test(), fixture.outcome(), tally, "did not run, because its fixture failed", List.of())
                : own;
    }

    private TestVerdict verdict(String test, TestTally tally) {
        if (tally.failing != null) {
            return failure(test, tally);
        } else if (tally.rejection != null) {
            String what = tally.rejection.what().replaceFirst("^" + TestProgram.NODE + " ", "the test ");
            return of(test, Kind.REJECTED, tally, "cannot be controlled: " + what,
                    List.of("fix: " + tally.rejection.remedy()));
        }
        return of(test, tally.passing == null ? Kind.SKIPPED : Kind.PASSED, tally, "", List.of());
    }

    private TestVerdict failure(String test, TestTally tally) {
        Path found = files.saveSchedule(test, tally.failing);
        if (stopped.getAsBoolean()) {
            return failure(test, tally, new Diagnosis(null, null, false, List.of()), found);
        } else if (!executor.replay(tally.failing.order(), test).failed(test)) {
            repeatable = false;
            return of(test, Kind.REJECTED, tally, "failed once, but not when the same order was replayed", List.of(
                    tally.failing.failures().get(test).violation().detail(),
                    "fix: look for state that outlives an execution, such as a file with a fixed name"));
        }
        Diagnosis diagnosis = Diagnosis.of(executor, test, tally, files.options());
        return failure(test, tally, diagnosis,
                diagnosis.failing() == null ? found : files.saveSchedule(test, diagnosis.failing().trial()));
    }

    /** @param schedule null if it could not be saved */
    private TestVerdict failure(String test, TestTally tally, Diagnosis diagnosis, Path schedule) {
        Trial failing = diagnosis.failing() == null ? tally.failing : diagnosis.failing().trial();
        TestFailure failure = failing.failures().get(test);
        boolean passes = tally.failures < tally.executions || diagnosis.passesSomehow();
        List<String> details = new ArrayList<>(List.of(failure.text()));
        details.addAll(passes ? diagnosis.lines() : alwaysFails(test, failure));
        String replay = schedule == null ? "" : files.options().replayCommand().apply(schedule);
        Path page = diagnosis.failing() == null ? null : files.savePage(test, diagnosis, replay);
        Optional.ofNullable(schedule).ifPresent(saved -> details.add("replay it with: " + replay));
        Optional.ofNullable(page).ifPresent(saved -> details.add("look at it: " + saved));
        boolean flaky = tally.executions == 0 ? passes : tally.failures < tally.executions;
        return new TestVerdict(selection.className(), test, flaky ? Kind.FLAKY : Kind.FAILED, executions(tally),
                frequency(tally, passes), details, new TestVerdict.Saved(schedule, page));
    }

    private static String frequency(TestTally tally, boolean passes) {
        if (tally.failures == 0) {
            return "fails in its saved schedule";
        } else if (tally.failures < tally.executions) {
            return "fails in " + Quantity.of(tally.failures) + " of " + Quantity.of(tally.executions, "order");
        }
        String orders = tally.executions == 1 ? "the fixed order" : "all " + Quantity.of(tally.executions, "order");
        return "fails in " + orders + (passes ? ", but passes in others" : "");
    }

    /** Returns the stack of a failure, and tells if the plain runtime has the failure too. */
    private List<String> alwaysFails(String test, TestFailure failure) {
        List<String> lines = new ArrayList<>(failure.stack().stream().skip(1).limit(STACK_LINES).toList());
        if (!stopped.getAsBoolean()) {
            plain = plain == null ? PlainRun.results(selection, files.options().classPath()) : plain;
            lines.add(!plain.containsKey(test) ? "It could not be compared with the plain runtime."
                    : plain.get(test) ? "It passes on the plain runtime, so the difference is probably Heddle's own."
                    : "It does not pass on the plain runtime either.");
        }
        return lines;
    }

    private TestVerdict of(String test, Kind outcome, TestTally tally, String message, List<String> details) {
        return new TestVerdict(selection.className(), test, outcome, executions(tally), message, details, null);
    }

    private TestVerdict.Executions executions(TestTally tally) {
        return new TestVerdict.Executions(tally.executions, tally.failures, tally.firstFailed, secondsPerTest);
    }
}
