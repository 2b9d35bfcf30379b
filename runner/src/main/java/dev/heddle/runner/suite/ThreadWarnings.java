package dev.heddle.runner.suite;

import dev.heddle.system.suite.TestCheck;
import dev.heddle.system.suite.TestSelection;
import dev.heddle.system.suite.ThreadProblem;
import dev.heddle.system.suite.ThreadProblem.Type;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A collector of thread problems across a class's schedules, which decides which of them to report as warnings.
 *
 * <p>Uncaught exceptions and deadlocks are always reported. A waiting thread may be an idle worker, so it is reported
 * only if the same thread terminates in another schedule.
 */
final class ThreadWarnings {
    /** The maximum number of warnings for a test. Explaining one takes many replays. */
    private static final int MAX_WARNINGS = 3;
    /** The maximum number of replays spent on confirming that a thread is blocked, and not just slow. */
    private static final int MAX_REPLAYS = 5;

    private final Map<TestCheck, Suspect> suspects = new LinkedHashMap<>();
    /** For each test, the trials in which it passed and its threads were checked. */
    private final Map<String, TestTally> checked = new HashMap<>();
    private final Map<Origin, Trial> witnesses = new HashMap<>();

    /**
     * A thread's identity across runs. Runs are comparable only if the same tests passed, because any of them might
     * stop the thread.
     */
    private record Origin(TestSelection selection, List<String> passed, String test, String calls) {
        static Origin of(Trial trial, List<String> passed, String test, String calls) {
            return new Origin(trial.interleaving().selection(), passed, test, calls);
        }
    }

    private record Sighting(Trial trial, long execution, ThreadProblem problem) {}

    /** A suspected thread problem. It becomes a warning once a run confirms it. */
    private static final class Suspect {
        final TestTally tally = new TestTally();
        final Map<Origin, Sighting> unconfirmed = new LinkedHashMap<>();
        int replays;
    }

    /** Counts a search execution. May replay it, or an earlier one, to confirm that a thread stays blocked. */
    void add(Trial trial, int execution, TestExecutor executor) {
        if (trial.progress().threads().isEmpty()) {
            return;
        }
        List<String> passed = trial.tests().stream().filter(trial::passed).toList();
        passed.forEach(test -> checked.computeIfAbsent(test, any -> new TestTally()).add(test, trial, execution));
        trial.progress().threads().get().ended().forEach((test, origins) -> origins
                .forEach(calls -> witnesses.merge(Origin.of(trial, passed, test, calls), trial,
                        (first, next) -> problems(next).size() < problems(first).size() ? next : first)));
        for (ThreadProblem problem : problems(trial)) {
            suspects.computeIfAbsent(problem.check(), any -> new Suspect()).unconfirmed.putIfAbsent(
                    Origin.of(trial, passed, problem.test(), problem.origin()),
                    new Sighting(trial, execution, problem));
        }
        suspects.forEach((check, suspect) -> {
            if (trial.passed(check.test())) {
                count(check, suspect.tally, trial);
                suspect.unconfirmed.entrySet()
                        .removeIf(one -> decide(suspect, one.getValue(), witnesses.get(one.getKey()), executor));
            }
        });
    }

    private void count(TestCheck check, TestTally tally, Trial trial) {
        TestTally all = checked.get(check.test());
        tally.executions = all.executions;
        tally.failures += trial.failed(check.name()) ? 1 : 0;
        for (Trial candidate : List.of(all.passing, trial)) {
            if (tally.passing == null && candidate.passed(check.name())) {
                tally.passing = candidate;
            }
        }
    }

    /** Confirms or dismisses a suspected problem. Returns false if more schedules are needed to decide. */
    private static boolean decide(Suspect suspect, Sighting seen, Trial witness, TestExecutor executor) {
        TestCheck check = seen.problem.check();
        if (suspect.tally.failing != null || suspect.replays == MAX_REPLAYS) {
            return true;
        } else if (seen.problem.type() == Type.BLOCKED && (witness == null || witness.failed(check.name())
                || occurrences(witness, check) >= occurrences(seen.trial, check))) {
            // In a pool that shrinks, the schedule only decides which of the workers remains.
            return false;
        }
        suspect.replays++;
        if (!check.isAboutWaiting() || executor.replay(seen.trial.interleaving(), check.name()).failed(check.name())) {
            suspect.tally.failing = seen.trial;
            suspect.tally.firstFailed = seen.execution;
            suspect.tally.signature = check.problem();
        }
        return true;
    }

    private static long occurrences(Trial trial, TestCheck check) {
        return problems(trial).stream().filter(problem -> problem.check().problem().equals(check.problem())).count();
    }

    private static List<ThreadProblem> problems(Trial trial) {
        return trial.progress().threadProblems();
    }

    /** Records the replay of a saved schedule. */
    void addKept(TestCheck check, Trial trial) {
        if (check.isWarning() && trial.failed(check.name())) {
            suspects.computeIfAbsent(check, any -> new Suspect()).tally.addKept(check.name(), trial);
        }
    }

    boolean isConfirmed(TestCheck check) {
        return suspects.containsKey(check) && suspects.get(check).tally.failing != null;
    }

    /** Returns the number of warnings that are ready to be explained. */
    long settled() {
        return suspects.values().stream().filter(suspect -> suspect.tally.isSettledFailure()).count();
    }

    /** Returns a test's warnings by check name. Problems that occur together, as in a deadlock, are one warning. */
    Map<String, TestTally> of(String test) {
        Map<String, TestTally> warnings = new LinkedHashMap<>();
        Set<List<Object>> occasions = new HashSet<>();
        suspects.forEach((check, suspect) -> {
            TestTally tally = suspect.tally;
            if (check.test().equals(test) && tally.failing != null && warnings.size() < MAX_WARNINGS
                    && occasions.add(List.of(tally.failing.interleaving(), tally.failures))) {
                warnings.put(check.name(), tally);
            }
        });
        return warnings;
    }
}
