package dev.heddle.runner.suite;

import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestSelection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The tests of one class, and which of them still run. A test stops running if it is <i>finished</i>, so that it needs
 * no more schedules, or <i>retired</i>, so that it cannot have more. The tests of a multi-JVM spec are
 * <i>inseparable</i>: they all run, or none does.
 */
final class TestRoster {
    /** The names by which the framework can select tests, in order. */
    private final Set<String> known = new LinkedHashSet<>();
    /** The tests that were planned in an execution that ended normally. */
    private final Set<String> offered = new HashSet<>();
    /** The tests that no longer run because they, or tests that they need, could not finish; with that execution. */
    private final Map<String, SuiteExecution> retired = new LinkedHashMap<>();
    /** The retired tests that pass only if they are throttled. */
    private final Set<String> busy = new HashSet<>();
    /** The tests that need no more schedules, because these cannot differ, or cannot change the outcome. */
    private final Set<String> finished = new HashSet<>();
    /** The finished tests that no longer run. The others still do, because some test needs them. */
    private final Set<String> omitted = new HashSet<>();
    private TestSelection selection;
    private boolean inseparable;

    TestRoster(TestSelection selection) {
        this.selection = selection;
    }

    /** Returns all selected tests, including those that no longer run. */
    TestSelection selection() {
        return selection;
    }

    /** Replaces the selection of the whole class by one that names each test. */
    void selectByName(List<String> tests) {
        assert selection.tests().isEmpty() : "the tests are already selected by name: " + selection;
        selection = selection.with(tests);
    }

    void learnTestsOf(SuiteExecution execution) {
        List<String> planned = execution.progress().planned();
        // Not every framework announces its tests.
        known.addAll(planned.isEmpty() ? execution.tests() : planned);
        known.remove(TestProgress.FIXTURE);
        inseparable = execution.progress().isMultiJvm();
    }

    boolean isInseparable() {
        return inseparable;
    }

    /** Returns true if a retired test has ended the search for inseparable tests. */
    boolean isCutShort() {
        return inseparable && !retired.isEmpty();
    }

    Set<String> known() {
        return Collections.unmodifiableSet(known);
    }

    void markOffered(List<String> tests) {
        offered.addAll(tests);
    }

    boolean wasOffered(String test) {
        return offered.contains(test);
    }

    /** @param cause the execution in which the test, or one that it needs, could not finish */
    void retire(String test, SuiteExecution cause) {
        retired.put(test, cause);
    }

    /** Returns the retired tests in order, each with the execution that ended its search. */
    Map<String, SuiteExecution> retired() {
        return Collections.unmodifiableMap(retired);
    }

    boolean isRetired(String test) {
        return retired.containsKey(test);
    }

    void markBusy(List<String> tests) {
        busy.addAll(tests);
    }

    Set<String> busy() {
        return Collections.unmodifiableSet(busy);
    }

    void finish(List<String> tests) {
        finished.addAll(tests);
        omitted.addAll(tests);
    }

    /** Lets finished tests run again, because other tests need them. */
    void keepRunning(List<String> tests) {
        assert finished.containsAll(tests) : "only finished tests can run again: " + tests;
        tests.forEach(omitted::remove);
    }

    boolean isFinished(String test) {
        return finished.contains(test);
    }

    /** Returns a new set with the tests that no longer run. */
    Set<String> leftOut() {
        Set<String> tests = new HashSet<>(retired.keySet());
        tests.addAll(omitted);
        return tests;
    }

    /** Returns the tests that still run. It is meaningless if there are {@linkplain #hasNothingToRun none}. */
    TestSelection running() {
        return selectionWithout(leftOut());
    }

    TestSelection selectionWithout(Set<String> leftOut) {
        return leftOut.isEmpty() || inseparable ? selection : selection.with(knownWithout(leftOut));
    }

    /** Returns the known tests, except those that a set {@linkplain #covers covers}. */
    List<String> knownWithout(Set<String> tests) {
        return known.stream().filter(test -> !covers(tests, test)).toList();
    }

    boolean hasNothingToRun() {
        if (isRetired(TestProgress.FIXTURE) || isCutShort()) {
            return true;
        }
        Set<String> leftOut = leftOut();
        return !leftOut.isEmpty() && knownWithout(leftOut).isEmpty();
    }

    /** Returns true if a set contains a test or one of its invocations. */
    static boolean covers(Set<String> tests, String test) {
        return tests.stream().anyMatch(name -> TestSelection.isOf(name, test));
    }
}
