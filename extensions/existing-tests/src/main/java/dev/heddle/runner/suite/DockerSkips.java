package dev.heddle.runner.suite;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.runner.verdict.TestVerdict.Reason;
import dev.heddle.system.container.DockerPresence;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestResult;
import dev.heddle.system.suite.TestSelection;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The check for tests that need an image which Heddle lacks, but skip themselves without Docker. It runs them once more
 * with Docker hidden, so it works with any annotation or assumption.
 */
final class DockerSkips {
    private static final String MESSAGE = "needs an image that Heddle lacks";

    private final Interleaving wholeClass;
    /** The blocked calls that needed a missing image, by the name of their test or the fixture. */
    private final Map<String, UncontrolledBehavior> blocked = new LinkedHashMap<>();

    /** @param wholeClass the default schedule of the selected tests */
    DockerSkips(Interleaving wholeClass, Map<String, TestTally> tallies, Set<Remark> remarks) {
        this.wholeClass = wholeClass;
        tallies.forEach((test, tally) -> {
            if (tally.rejection != null && DockerPresence.lackedImage(tally.rejection, remarks)) {
                blocked.put(test, tally.rejection);
            }
        });
    }

    /** Returns the verdicts, in which the tests that skip themselves are no longer unsupported. */
    List<TestVerdict> revise(List<TestVerdict> verdicts, TestExecutor executor) {
        if (blocked.isEmpty() || executor.isStopped()) {
            return verdicts;
        }
        TestProgress withoutDocker = executor.runWithoutDocker(affectedTests()).progress();
        List<TestVerdict> revised = new ArrayList<>();
        for (TestVerdict verdict : verdicts) {
            UncontrolledBehavior cause = blocked.getOrDefault(verdict.test(), blocked.get(TestProgress.FIXTURE));
            if (verdict.status() == Status.UNSUPPORTED && cause != null && isSkipped(verdict.test(), withoutDocker)) {
                Reason reason = new Reason(MESSAGE, List.of(ClassVerdicts.inWordsOfTest(cause)));
                revised.add(verdict.with(Status.NEEDS_DOCKER, reason));
            } else {
                revised.add(verdict);
            }
        }
        // The fixture is counted only if the framework has not named any test.
        if (revised.size() > 1) {
            revised.removeIf(one -> one.status() == Status.NEEDS_DOCKER && one.test().equals(TestProgress.FIXTURE));
        }
        return revised;
    }

    private Interleaving affectedTests() {
        if (blocked.containsKey(TestProgress.FIXTURE)) {
            return wholeClass;
        }
        return wholeClass.fixedFor(wholeClass.selection().with(List.copyOf(blocked.keySet())));
    }

    /**
     * Returns true if a test was skipped on its own, with all invocations of its method, or with its class. The fixture
     * counts as skipped if all tests do.
     */
    private static boolean isSkipped(String test, TestProgress progress) {
        List<TestResult.Status> statuses = progress.results().keySet().stream().filter(other -> concerns(other, test))
                .map(other -> progress.result(other).status()).toList();
        return progress.isComplete() && !statuses.isEmpty()
                && statuses.stream().allMatch(TestResult.Status.SKIPPED::equals);
    }

    private static boolean concerns(String reported, String test) {
        if (reported.equals(TestProgress.FIXTURE) || test.equals(TestProgress.FIXTURE)) {
            return true;
        }
        return TestSelection.isOf(reported, test) || TestSelection.isOf(test, reported);
    }
}
