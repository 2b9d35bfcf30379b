package dev.heddle.runner.suite;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.runner.verdict.TestVerdict.Warning;
import dev.heddle.system.suite.TestCheck;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestSelection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The results of one class so far: a tally for each test, the thread problems, and the remarks. */
final class ClassResults {
    private final String className;
    private final SuiteOptions options;
    private final TestSignatures signatures;
    private final Map<String, TestTally> tallies = new LinkedHashMap<>();
    /** For each test, the failures that need a longer delay than a busy machine gives, by signature. */
    private final Map<String, Map<String, TestTally>> improbable = new HashMap<>();
    private final ThreadWarnings warnings = new ThreadWarnings(this::newTally);
    private final Set<Remark> remarks = ConcurrentHashMap.newKeySet();
    private Optional<SuiteExecution> defaultExecution = Optional.empty();
    private boolean hasHungAfterTests;

    ClassResults(String className, SuiteOptions options) {
        this.className = className;
        this.options = options;
        signatures = new TestSignatures(options.classes());
    }

    ThreadWarnings warnings() {
        return warnings;
    }

    /** Returns the remarks. Any thread may read them, or add to them. */
    Set<Remark> remarks() {
        return remarks;
    }

    /** Returns the execution of the default schedule, once that has run. */
    Optional<SuiteExecution> defaultExecution() {
        return defaultExecution;
    }

    void setDefaultExecution(SuiteExecution execution) {
        defaultExecution = Optional.of(execution);
    }

    /** Returns true if an execution was abandoned after its tests, before their threads were checked. */
    boolean hasHungAfterTests() {
        return hasHungAfterTests;
    }

    void markHungAfterTests() {
        hasHungAfterTests = true;
    }

    /** Returns the tallies by test name, in the order in which they were added. */
    Map<String, TestTally> tallies() {
        return Collections.unmodifiableMap(tallies);
    }

    /** Returns a test's tally, and adds an empty one if there is none. Each test with a tally gets a verdict. */
    TestTally tally(String test) {
        return tallies.computeIfAbsent(test, this::newTally);
    }

    /** Returns the pass that stands for a failure, if that needs a longer delay than a busy machine gives. */
    Optional<SuiteExecution> passInPractice(String test, SuiteExecution execution, TestExecutor executor) {
        if (!mayBeImprobable(test, execution)) {
            return Optional.empty();
        }
        // The limit proves nothing if the failure does not repeat without it.
        return executor.passesWithin(execution.maxDelayNanos(), execution.interleaving(), test)
                .filter(any -> executor.replay(execution.interleaving(), test).failed(test));
    }

    private boolean mayBeImprobable(String test, SuiteExecution execution) {
        // A fixture that passes has no verdict, which could carry the question.
        if (!execution.failed(test) || test.equals(TestProgress.FIXTURE)) {
            return false;
        }
        // A data race is a defect whatever its probability, and a livelock takes too long to replay.
        if (execution.failure(test).isRace() || execution.uncontrolled(test) != null) {
            return false;
        }
        TestTally tally = tally(test);
        return execution.isConcurrent(test) && !tally.hasFailedAs(execution) && !tally.lists(execution);
    }

    /** Counts a failure that needs a longer delay than a busy machine gives. The test's own tally has a pass for it. */
    void addImprobable(String test, SuiteExecution failing, int number) {
        String signature = Warning.LONG_DELAY + " with " + signatures.of(failing, test);
        Predicate<String> accepted = options.accepted(className, TestCheck.named(test));
        improbable.computeIfAbsent(test, any -> new LinkedHashMap<>())
                .computeIfAbsent(signature, any -> TestTally.ofImprobable(signature, accepted))
                .add(test, failing, number);
    }

    /** Returns a tally for each of a test's improbable failures, with the passes of its own tally. */
    List<TestTally> improbable(String test) {
        List<TestTally> failures = List.copyOf(improbable.getOrDefault(test, Map.of()).values());
        failures.forEach(tally -> tally.takePassesOf(tally(test)));
        return failures;
    }

    /** @param check the name of a test, or of another {@link TestCheck} */
    private TestTally newTally(String check) {
        return new TestTally(execution -> signatures.of(execution, check).toString(),
                options.accepted(className, TestCheck.named(check)));
    }

    /** Returns true if a check has failed in an execution, and the user has not accepted that. */
    boolean isOpen(TestCheck check, SuiteExecution execution) {
        return execution.failed(check.name())
                && !options.accepted(className, check).test(signatures.of(execution, check.name()).toString());
    }

    /** Returns the tallies of a test's invocations. */
    Stream<TestTally> talliesOf(String test) {
        return tallies.keySet().stream().filter(name -> TestSelection.isOf(name, test)).map(tallies::get);
    }

    /** Returns true if one of an execution's {@linkplain SuiteExecution#problems problems} has already been counted. */
    boolean hasSeen(String problem, SuiteExecution execution) {
        TestCheck check = TestCheck.named(problem);
        if (check.isWarning()) {
            return warnings.isConfirmed(check);
        }
        if (execution.uncontrolled(problem) != null) {
            return false;
        }
        return tallies.containsKey(problem) && tallies.get(problem).hasFailedAs(execution);
    }
}
