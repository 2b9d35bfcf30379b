package dev.heddle.runner.suite;

import dev.heddle.harness.invariant.Violation;
import dev.heddle.system.suite.TestCheck;
import dev.heddle.system.suite.TestSelection;
import dev.heddle.system.suite.ThreadProblem;
import dev.heddle.system.suite.ThreadProblem.Type;
import dev.heddle.system.suite.ThreadReport;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A collector of thread problems across a class's schedules, which decides which of them to report.
 *
 * <p>All are reported, except that a waiting thread may be an idle worker. It is reported only if the same thread
 * terminates in another schedule.
 */
final class ThreadWarnings {
    /** The maximum number of replays spent on confirming that a thread is blocked, and not just slow. */
    private static final int MAX_REPLAYS = 5;

    private final Function<String, TestTally> newTally;
    private final Map<TestCheck, Suspect> suspects = new LinkedHashMap<>();
    /** For each test, the executions in which it passed. */
    private final Map<String, TestTally> checked = new HashMap<>();
    /** For each thread that has terminated in some execution, such an execution with the fewest problems. */
    private final Map<Origin, SuiteExecution> witnesses = new HashMap<>();

    /**
     * A thread's identity across runs. Runs are comparable only if the same tests passed, because any of them might
     * stop the thread.
     */
    private record Origin(TestSelection selection, List<String> passed, String test, String calls) {
        static Origin of(SuiteExecution executed, List<String> passed, String test, String calls) {
            return new Origin(executed.interleaving().selection(), passed, test, calls);
        }
    }

    private record Sighting(SuiteExecution executed, long execution, ThreadProblem problem) {}

    /** A suspected thread problem. It is reported once a run confirms it. */
    private static final class Suspect {
        final TestTally tally;
        final Map<Origin, Sighting> unconfirmed = new LinkedHashMap<>();
        int replays;

        Suspect(TestTally tally) {
            this.tally = tally;
        }
    }

    /** @param newTally creates the tally for the check with a given name */
    ThreadWarnings(Function<String, TestTally> newTally) {
        this.newTally = newTally;
    }

    private Suspect suspect(TestCheck check) {
        return suspects.computeIfAbsent(check, any -> new Suspect(newTally.apply(check.name())));
    }

    /** Counts a search execution. May replay it, or an earlier one, to confirm that a thread stays blocked. */
    void add(SuiteExecution executed, int execution, TestExecutor executor) {
        List<String> passed = executed.tests().stream().filter(executed::passed).toList();
        passed.forEach(test -> checked.computeIfAbsent(test, any -> new TestTally()).add(test, executed, execution));
        executed.progress().threads().orElse(ThreadReport.NONE).ended().forEach((test, origins) -> {
            for (String calls : origins) {
                witnesses.merge(Origin.of(executed, passed, test, calls), executed, ThreadWarnings::withFewerProblems);
            }
        });
        for (ThreadProblem problem : problems(executed)) {
            Origin origin = Origin.of(executed, passed, problem.test(), problem.origin());
            suspect(problem.check()).unconfirmed.putIfAbsent(origin, new Sighting(executed, execution, problem));
        }
        suspects.forEach((check, suspect) -> {
            if (executed.passed(check.test())) {
                count(check, suspect.tally, executed);
                decideSightings(suspect, executor);
            }
        });
    }

    private static SuiteExecution withFewerProblems(SuiteExecution first, SuiteExecution next) {
        return problems(next).size() < problems(first).size() ? next : first;
    }

    private void count(TestCheck check, TestTally tally, SuiteExecution executed) {
        TestTally all = Objects.requireNonNull(checked.get(check.test()));
        tally.executions = all.executions;
        if (executed.failed(check.name())) {
            tally.failures++;
        }
        for (SuiteExecution candidate : List.of(all.passing, executed)) {
            if (tally.passing == null && candidate.passed(check.name())) {
                tally.passing = candidate;
            }
        }
    }

    /** Confirms or dismisses the sightings of a problem, except those that need more schedules to decide. */
    private void decideSightings(Suspect suspect, TestExecutor executor) {
        for (Origin origin : List.copyOf(suspect.unconfirmed.keySet())) {
            Sighting seen = Objects.requireNonNull(suspect.unconfirmed.get(origin));
            boolean isOpen = !suspect.tally.hasFailed() && suspect.replays < MAX_REPLAYS;
            if (isOpen && mayBeIdleWorker(seen, witnesses.get(origin))) {
                continue;
            }
            if (isOpen) {
                confirm(suspect, seen, executor);
            }
            suspect.unconfirmed.remove(origin);
        }
    }

    /** @param witness an execution in which the same thread has terminated, or null */
    private static boolean mayBeIdleWorker(Sighting seen, @Nullable SuiteExecution witness) {
        if (seen.problem.symptom().type() != Type.BLOCKED) {
            return false;
        }
        return witness == null || !endsIn(witness, seen.problem, seen.executed);
    }

    /** Returns true if a thread that waits in one execution has terminated in another. */
    static boolean endsIn(SuiteExecution witness, ThreadProblem wait, SuiteExecution waiting) {
        Set<String> ended =
                witness.progress().threads().orElse(ThreadReport.NONE).ended().getOrDefault(wait.test(), Set.of());
        // In a pool that shrinks, the schedule only decides which of the workers remains.
        return ended.contains(wait.origin()) && !witness.failed(wait.check().name())
                && occurrences(witness, wait) < occurrences(waiting, wait);
    }

    private static void confirm(Suspect suspect, Sighting seen, TestExecutor executor) {
        TestCheck check = seen.problem.check();
        suspect.replays++;
        if (check.isAboutWaiting()) {
            // The thread may only have been slow, because the search has throttled it.
            SuiteExecution replayed = executor.replay(seen.executed.interleaving(), check.name());
            if (!replayed.failed(check.name())) {
                return;
            }
        }
        suspect.tally.confirm(seen.executed, seen.execution);
    }

    /** Counts the threads that wait at the same line, whichever test has started them. */
    private static long occurrences(SuiteExecution executed, ThreadProblem wait) {
        Violation violation = wait.failure().violation();
        return problems(executed).stream().filter(other -> other.failure().violation().sameSignature(violation))
                .count();
    }

    private static List<ThreadProblem> problems(SuiteExecution executed) {
        return executed.progress().threadProblems();
    }

    /** Records a problem in the replay of a saved schedule. */
    void addKept(TestCheck check, SuiteExecution executed) {
        suspect(check).tally.addKept(check.name(), executed);
    }

    boolean isConfirmed(TestCheck check) {
        return suspects.containsKey(check) && suspects.get(check).tally.failing != null;
    }

    /** Returns the number of problems that are ready to be explained. */
    long settled() {
        return suspects.values().stream().filter(suspect -> suspect.tally.isSettledFailure()).count();
    }

    /** Returns a test's confirmed problems by check name, one for each signature. */
    Map<String, TestTally> of(String test) {
        Map<String, TestTally> problems = new LinkedHashMap<>();
        Set<String> signatures = new HashSet<>();
        suspects.forEach((check, suspect) -> {
            if (check.test().equals(test) && suspect.tally.hasFailed() && signatures.add(suspect.tally.signature)) {
                problems.put(check.name(), suspect.tally);
            }
        });
        return problems;
    }
}
