package dev.heddle.runner.suite;

import dev.heddle.harness.invariant.coverage.Caveats;
import dev.heddle.harness.run.Divergence;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.search.strategy.NumberedExecution;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.obligation.ObligationType;
import dev.heddle.runner.schedule.ScheduleFile;
import dev.heddle.runner.schedule.ScheduleRewrite;
import dev.heddle.runner.settings.InterleavingPlan;
import dev.heddle.system.suite.TestCheck;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestSelection;
import dev.heddle.system.suite.ThreadProblem;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The replays of a class's saved schedules, and the searches near them, which precede the class's own search. */
final class RegressionReplays {
    private final SuiteOptions options;
    private final TestExecutor executor;
    private final ClassResults results;
    private final Consumer<String> notes;

    RegressionReplays(SuiteOptions options, TestExecutor executor, ClassResults results, Consumer<String> notes) {
        this.options = options;
        this.executor = executor;
        this.results = results;
        this.notes = notes;
    }

    /** Replays the schedules of the selected tests. {@link Orphans} finds those whose test does not exist. */
    void run(TestSelection selection) {
        options.kept().forEach(file -> replay(file.schedule(), Optional.of(file), selection));
        options.known().schedules().forEach(known -> replay(known, Optional.empty(), selection));
    }

    /** @param file empty for the schedule of a known flaky test, which is neither stale nor rewritten */
    private void replay(Schedule kept, Optional<ScheduleFile> file, TestSelection selection) {
        TestSelection subject = Interleaving.subject(kept.header());
        if (subject.className().equals(selection.className())) {
            subject.tests().stream().filter(selection::includes).forEach(test -> replay(kept, file, selection, test));
        }
    }

    private void replay(Schedule kept, Optional<ScheduleFile> file, TestSelection selection, String test) {
        String className = selection.className();
        TestCheck check = Interleaving.check(test, kept.header().targetOptions());
        SuiteExecution execution = executor.replay(Interleaving.of(kept), check.name());
        Set<String> troubled = addProblems(check, execution);
        for (String other : execution.tests()) {
            boolean hasFailed = execution.failed(other) && execution.uncontrolled(other) == null;
            if (!other.equals(test) && selection.includes(other) && (hasFailed || troubled.contains(other))) {
                addOther(other, execution);
            }
        }
        if (execution.tests().contains(test) || execution.passed(test)) {
            tally(test).addKept(test, execution);
            Caveats caveats = new Caveats(Set.copyOf(execution.progress().remarks()));
            tally(test).otherVersions.addAll(caveats.otherVersions(kept.header().servers()));
            boolean isSilent = execution.passed(test) && !execution.failed(check.name());
            boolean mayHideFailure = !kept.header().violation().isEmpty() || execution.unreached() != null;
            boolean failsNearby = isSilent && mayHideFailure && searchNear(kept, file, check);
            if (isSilent && !failsNearby && options.plan().executions() > 0
                    && options.known().hasSchedule(className + "#" + test)) {
                confirmFix(check, execution.interleaving().selection());
            }
        } else if (execution.tests().contains(TestProgress.FIXTURE)) {
            tally(TestProgress.FIXTURE).addKept(TestProgress.FIXTURE, execution);
        } else if (endedBefore(execution, test)) {
            tally(test).rejection = executor.isStopped() ? null : unchecked(execution);
        } else if (options.plan().executions() == 0) {
            throw new UsageException("the schedule is for the test '" + test + "', which does not exist in "
                    + className + "; correct its target");
        }
    }

    /** Searches near a schedule, and updates its file if that was asked for. Returns true if it finds a problem. */
    private boolean searchNear(Schedule kept, Optional<ScheduleFile> file, TestCheck check) {
        NearbyOutcome nearby = NearbyOutcome.search(executor, kept, check,
                (execution, resembles) -> hasOpenProblem(check.test(), execution, resembles),
                options.rewrites() && file.isPresent());
        Optional<Confirmation> confirmation = nearby.suspect().map(suspect -> addNearby(suspect, check));
        boolean hasProblem = confirmation.filter(Confirmation::showsProblem).isPresent();
        if (file.isEmpty() || executor.isStopped()) {
            return hasProblem;
        }
        ScheduleFile saved = file.get();
        if (nearby.lost().isPresent()) {
            Divergence lost = nearby.lost().get();
            markUnchecked(check.test(), saved, "has a stale schedule",
                    "'" + lost.expected() + "' can no longer happen (" + saved.location(lost.event())
                            + "); correct that line, or save the failure again on code that has the bug");
        } else if (confirmation.isPresent() && !hasProblem) {
            markUnchecked(check.test(), saved, "has a schedule that could not be checked",
                    "an execution near " + saved.name() + confirmation.get().obstacle);
        } else if (confirmation.filter(Confirmation.OTHER_PROBLEM::equals).isPresent()) {
            return true;
        } else if (nearby.rewritten().isPresent()) {
            notes.accept(new ScheduleRewrite(saved, nearby.rewritten().get()).apply());
        } else if (hasProblem && !options.rewrites() && !nearby.suspect().get().equals(Interleaving.of(kept))) {
            notes.accept(saved.name() + " shows no failure as written, but an execution near it does; --rewrite, or"
                    + " -Dheddle.rewrite=true in a build, updates the file");
        }
        return hasProblem;
    }

    /** A thread that waits may be an idle worker, unless the schedule's invariant has ruled that out. */
    private boolean hasOpenProblem(String test, SuiteExecution execution, boolean countsWaits) {
        return results.isOpen(TestCheck.named(test), execution) || execution.progress().threadProblems().stream()
                .filter(problem -> problem.test().equals(test) && (countsWaits || !mayBeIdle(problem)))
                .anyMatch(problem -> results.isOpen(problem.check(), execution));
    }

    private static boolean mayBeIdle(ThreadProblem problem) {
        return problem.symptom().type() == ThreadProblem.Type.BLOCKED;
    }

    /** The result of replaying an execution of the search near a schedule. */
    private enum Confirmation {
        /** A problem that a rewritten schedule would show as written. */
        PROBLEM(""),
        /** A problem that needs a long delay, or another execution to be recognized. */
        OTHER_PROBLEM(""),
        BLOCKED(" blocked on a JDK lock that Heddle does not simulate; guard the shared object with a separate lock"),
        NOTHING(" failed or hung, but this test did not in a replay; look at the tests before it, and for state that"
                + " outlives an execution");

        /** The end of a sentence about an execution that shows no problem. */
        final String obstacle;

        Confirmation(String obstacle) {
            this.obstacle = obstacle;
        }

        boolean showsProblem() {
            return obstacle.isEmpty();
        }
    }

    /** Replays an execution of the search near a schedule, and records its problems. */
    private Confirmation addNearby(Interleaving suspect, TestCheck check) {
        String test = check.test();
        SuiteExecution execution = executor.replay(suspect, check.name());
        if (execution.isInconclusive(test) && !execution.failed(test)) {
            return Confirmation.BLOCKED;
        }
        boolean isTroubled = addProblems(check, execution).contains(test);
        boolean isImprobable = execution.tests().contains(test) && addOther(test, execution);
        if (!isTroubled && !execution.failed(test) && execution.uncontrolled(test) == null) {
            return Confirmation.NOTHING;
        }
        boolean hasMovedWait = check.isAboutWaiting() && !execution.failed(check.name());
        return isImprobable || hasMovedWait ? Confirmation.OTHER_PROBLEM : Confirmation.PROBLEM;
    }

    private void markUnchecked(String test, ScheduleFile saved, String message, String advice) {
        String name = String.valueOf(saved.path().getFileName());
        if (!options.plan().waivers().cover(ObligationType.REPLAYED, name)) {
            tally(test).uncheckedSchedule = Optional.of(
                    new TestTally.Gap(message, advice + ", or waive " + ObligationType.REPLAYED.nameFor(name)));
        }
    }

    /**
     * Records the result of a test in a schedule that was not saved for it, as a search would judge it. Returns true if
     * its failure needs a longer delay than a busy machine gives.
     */
    private boolean addOther(String test, SuiteExecution execution) {
        Optional<SuiteExecution> inPractice = results.passInPractice(test, execution, executor);
        tally(test).addKept(test, inPractice.orElse(execution));
        if (inPractice.isPresent()) {
            results.addImprobable(test, execution, 0);
        }
        return inPractice.isPresent();
    }

    /** Records all thread problems of a replay, whichever its schedule names. Returns their tests. */
    private Set<String> addProblems(TestCheck recorded, SuiteExecution execution) {
        Set<String> tests = new HashSet<>();
        for (ThreadProblem problem : execution.progress().threadProblems()) {
            boolean isRecorded = problem.fails(recorded);
            // Only a replay that is about waiting gives the threads enough time to end.
            if (isRecorded || !mayBeIdle(problem)
                    || (recorded.isAboutWaiting() && endsInAnotherSchedule(problem, execution))) {
                results.warnings().addKept(isRecorded ? recorded : problem.check(), execution);
                tests.add(problem.test());
            }
        }
        return tests;
    }

    private boolean endsInAnotherSchedule(ThreadProblem wait, SuiteExecution execution) {
        Interleaving fixed = execution.interleaving().fixedFor(execution.interleaving().selection());
        return anySchedule(fixed, TestExecutor.NO_FOCUS, other -> ThreadWarnings.endsIn(other, wait, execution));
    }

    /** Runs schedules until one of them meets a condition. Returns false if none does. */
    private boolean anySchedule(Interleaving fixed, String focus, Predicate<SuiteExecution> condition) {
        ClassChoicePoints own = ClassChoicePoints.NONE;
        for (int i = 0; i < InterleavingPlan.EXECUTIONS && !executor.isStopped(); i++) {
            SuiteExecution execution =
                    executor.search(fixed, focus, new NumberedExecution(options.plan().seed(), i), own);
            if (condition.test(execution)) {
                return true;
            }
            own = execution.points();
        }
        return false;
    }

    /** Returns true if an execution ended early, and the test may exist. Not every framework announces its tests. */
    private static boolean endedBefore(SuiteExecution execution, String test) {
        List<String> planned = execution.progress().planned();
        return !execution.progress().isComplete()
                && (planned.isEmpty() || planned.stream().anyMatch(method -> TestSelection.isOf(test, method)));
    }

    private static UncontrolledBehavior unchecked(SuiteExecution execution) {
        String culprit = execution.tests().stream().reduce((earlier, later) -> later).orElse(TestProgress.FIXTURE);
        String what = "its saved schedule could not be checked, because the run ended early, at " + culprit;
        return new UncontrolledBehavior(what, "fix that test first, or record a new schedule", new Throwable(what));
    }

    /**
     * Looks for another failing schedule for a known flaky test. Passing near the saved schedule is not enough,
     * because the same failure may have another cause.
     */
    private void confirmFix(TestCheck check, TestSelection tests) {
        String test = check.test();
        String focus = check.isWarning() ? TestExecutor.NO_FOCUS : test;
        anySchedule(options.defaultSchedule(tests), focus, execution -> {
            if (execution.failed(test)) {
                tally(test).addKept(test, execution);
            }
            for (ThreadProblem problem : execution.progress().threadProblems()) {
                if (problem.test().equals(test) && problem.symptom().isFailure()) {
                    results.warnings().addKept(problem.check(), execution);
                    return true;
                }
            }
            return tally(test).hasFailed();
        });
    }

    private TestTally tally(String test) {
        return results.tally(test);
    }
}
