package dev.heddle.system.suite;

import dev.heddle.harness.invariant.DataRace;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.harness.world.thread.TestNode;
import dev.heddle.jvm.thread.LeftoverWork;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The tests of a class in one execution: those that are planned, the running test, and the results so far. Thread-safe,
 * because a watchdog may end an execution that is still running.
 */
public final class TestProgress {
    /** The name under which a failure of the whole class is reported, such as a set-up failure. */
    public static final String FIXTURE = "(fixture)";

    private static final long BEFORE_FIRST_STEP = -1;

    private final LongSupplier step;
    private final List<String> jvms;
    private final LeftoverWork leftovers = new LeftoverWork();
    private final Set<String> planned = new LinkedHashSet<>();
    private final Map<String, List<String>> tags = new HashMap<>();
    private final Map<String, TestResult> results = new LinkedHashMap<>();
    private final Map<String, UncontrolledBehavior> denials = new HashMap<>();
    private final Map<String, Clause> deadlocks = new HashMap<>();
    private final Set<String> concurrent = new HashSet<>();
    private final MarkedTests varying = new MarkedTests();
    private final MarkedTests changed = new MarkedTests();
    private BooleanSupplier hasRunChange = () -> false;
    private BiConsumer<String, TestResult> onResult = (test, result) -> {};
    /** The step in which the last test ended. */
    private long lastEndStep;

    /** The last step that created work for another thread or an actor. */
    private volatile long lastWorkStep = BEFORE_FIRST_STEP;
    private String running;
    /** The test name for each reported result. */
    private final List<String> reported = new ArrayList<>();
    /** The symptoms other than waits, by the number of results before their test. */
    private final Map<Integer, List<Supplier<Optional<Symptom>>>> symptoms = new TreeMap<>();
    private ThreadReport threads;
    private volatile int count;
    private UncontrolledBehavior uncontrolled;
    /** The location at which the running test hung or tried to exit the JVM, or null. */
    private Throwable fatal;
    private Throwable race;
    private final Set<Remark> remarks = new HashSet<>();
    private Clause deadlock;

    /** The last call that was blocked with an ordinary exception, or null. */
    private UncontrolledBehavior denial;

    /** True if the running test has made that call. */
    private boolean deniedNow;

    private boolean complete;

    /** True once the results are final. A thread that was abandoned as hung may still report results. */
    private boolean over;

    /** @param step returns the number of the current step */
    public TestProgress(LongSupplier step) {
        this(step, List.of(TestNode.NAME));
    }

    TestProgress(LongSupplier step, List<String> jvms) {
        this.step = step;
        this.jvms = jvms;
        lastEndStep = step.getAsLong();
    }

    /** Returns the names of the JVMs that run the tests. */
    public List<String> jvms() {
        return jvms;
    }

    /** Returns true for a {@link MultiJvmSpec}, whose tests depend on each other. */
    public boolean isMultiJvm() {
        return jvms.size() > 1;
    }

    /** Passes each later result to a listener, with the name of its test. */
    public synchronized void onResult(BiConsumer<String, TestResult> listener) {
        onResult = listener;
    }

    // ---- called by frameworks ----

    /** Reports a test that is going to run. Not every framework knows its tests in advance. */
    public synchronized void planned(String test) {
        planned.add(test);
    }

    /** Reports a planned test with its tags or categories. */
    public synchronized void listed(String test, List<String> ownTags) {
        planned(test);
        tags.put(test, ownTags);
    }

    /** Returns the tags of a test that has been {@link #listed}. */
    public synchronized List<String> tags(String test) {
        return tags.getOrDefault(test, List.of());
    }

    /** Reports the start of a test. Not every framework does so. */
    public synchronized void started(String test) {
        running = test;
        pollChanges();
        changed.beginTest();
        varying.beginTest();
    }

    private void pollChanges() {
        if (hasRunChange.getAsBoolean()) {
            changed.mark();
        }
    }

    /** @param thrown the reason for a failure or a skip, or null */
    public void finished(String test, TestResult.Status status, Throwable thrown) {
        finished(test, new TestResult(status, thrown, null));
    }

    /** Skips a test of a multi-JVM spec, whatever has happened since an earlier test failed. */
    synchronized void skippedAfterFailure(String test) {
        forgetIncidents();
        denial = null;
        if (!test.equals(FIXTURE)) {
            finished(test, TestResult.Status.SKIPPED, null);
        }
    }

    synchronized void finished(String test, TestResult ofFramework) {
        if (over) {
            return;
        }
        if (deniedNow) {
            denials.put(test, denial);
        }
        if (deadlock != null) {
            deadlocks.put(test, deadlock);
        }
        if (mayHaveNeededDeniedCall(ofFramework.status(), ofFramework.thrown())) {
            refused(denial);
        }
        TestResult result = revised(ofFramework);
        results.merge(test, result, TestProgress::moreSevere);
        if (hasWorkSinceLastTest()) {
            concurrent.add(test);
        }
        pollChanges();
        changed.endTest(test);
        varying.endTest(test);
        lastEndStep = step.getAsLong();
        running = null;
        forgetIncidents();
        reported.add(test);
        count++;
        assert count == reported.size() : "each counted result must have a test";
        leftovers.endTest();
        onResult.accept(test, result);
    }

    private void forgetIncidents() {
        uncontrolled = null;
        fatal = null;
        race = null;
        deadlock = null;
        deniedNow = false;
    }

    private boolean mayHaveNeededDeniedCall(TestResult.Status status, Throwable thrown) {
        if (denial == null) {
            return false;
        }
        // A skipped test does not count as passed, because it may be skipped when a blocked call fails.
        if (status == TestResult.Status.PASSED && fatal == null) {
            return false;
        }
        if (deniedNow) {
            return true;
        }
        // An earlier test may have stored the exception, as in a failed static initializer.
        return thrown != null && UncontrolledBehavior.isRefusal(thrown);
    }

    private static TestResult moreSevere(TestResult first, TestResult second) {
        return second.status().compareTo(first.status()) > 0 ? second : first;
    }

    private boolean hasWorkSinceLastTest() {
        return lastWorkStep >= lastEndStep;
    }

    /** Returns the framework's result, unless the simulation detected a blocked call, a hang, an exit or a race. */
    private TestResult revised(TestResult ofFramework) {
        if (uncontrolled != null) {
            return new TestResult(
                    uncontrolled.exceedsLimit() ? TestResult.Status.FAILED : TestResult.Status.UNSUPPORTED,
                    uncontrolled.culprit(), uncontrolled);
        } else if (fatal != null) {
            return new TestResult(TestResult.Status.FAILED, fatal, null);
        } else if (race != null && ofFramework.status() == TestResult.Status.PASSED) {
            return new TestResult(TestResult.Status.FAILED, race, null);
        }
        return ofFramework;
    }

    // ---- called by the simulation ----

    public LeftoverWork leftovers() {
        return leftovers;
    }

    /** Reports a message, a task or a timer for any receiver other than the test thread. */
    public void createdWork() {
        lastWorkStep = step.getAsLong();
    }

    /**
     * Reports the use of a clock or of a random value.
     *
     * @param isByTest returns false if only the test framework uses it. It is slow, and is called only if it matters.
     */
    public synchronized void varied(BooleanSupplier isByTest) {
        boolean isKnownToVary = varying.coversNextTest() || hasWorkSinceLastTest();
        if (!isKnownToVary && isByTest.getAsBoolean()) {
            varying.mark();
        }
    }

    /** @param hasRunSinceLastCall returns true if a changed line has run since it was last called */
    public synchronized void watchChanges(BooleanSupplier hasRunSinceLastCall) {
        hasRunChange = hasRunSinceLastCall;
    }

    /** Marks the next test to finish as unsupported, or fails it if the behavior exceeds a limit. */
    public synchronized void refused(UncontrolledBehavior behavior) {
        if (uncontrolled == null) {
            uncontrolled = behavior;
        }
    }

    /** Marks the next test to finish as unsupported unless it passes, because it may have needed the blocked call. */
    public synchronized void denied(UncontrolledBehavior behavior) {
        denial = behavior;
        deniedNow = true;
    }

    /** Fails the test that finishes next, because it would never have ended by itself. */
    public synchronized void hangs(Throwable where) {
        fatal = where;
    }

    /** Fails the test that finishes next, because it would have terminated the build's JVM. */
    public synchronized void exits(Throwable where) {
        if (fatal == null) {
            fatal = where;
        }
    }

    /** Fails the test that finishes next, unless it fails for another reason. */
    public synchronized void raced(DataRace found) {
        if (race == null) {
            race = new DataRace.DataRaceError(found);
        }
    }

    public synchronized void remark(Collection<Remark> more) {
        remarks.addAll(more);
    }

    /** Records a deadlock for the test that finishes next. The test does not fail, as it may expect the deadlock. */
    public synchronized void deadlocked(Clause description) {
        if (deadlock == null) {
            deadlock = description;
        }
    }

    /** Ends an execution that cannot continue. Blames the running test, unless an earlier one may be the cause. */
    public synchronized void abandoned(UncontrolledBehavior behavior) {
        if (!hasUncontrolledResult()) {
            refused(behavior);
        }
        ended(false);
    }

    /**
     * Reports the end of the execution. An unreported hang or unsupported operation is attributed to the running test.
     *
     * @param returned true if the framework has run all tests
     */
    public synchronized void ended(boolean returned) {
        complete |= returned;
        if (uncontrolled != null || fatal != null || race != null) {
            finished(running == null ? FIXTURE : running, TestResult.Status.FAILED, race);
        }
        over = true;
    }

    /**
     * Records a symptom, unless a blocked call or an exceeded limit may have caused it.
     *
     * @param position the {@link #count} of results before the test that it belongs to
     * @param symptom returns the symptom as it stands, because a test may read a future long after it has failed
     */
    public synchronized void observed(int position, Supplier<Optional<Symptom>> symptom) {
        if (threads == null && uncontrolled == null && !hasUncontrolledResult()) {
            symptoms.computeIfAbsent(position, any -> new ArrayList<>()).add(symptom);
        }
    }

    /** Records the final state of the threads, unless it is already known. */
    public synchronized void threadsChecked(ThreadReport report) {
        if (threads == null) {
            threads = report;
        }
    }

    // ---- results ----

    /** Returns the final state of the threads, if the execution has checked them. */
    public synchronized Optional<ThreadReport> threads() {
        return Optional.ofNullable(threads);
    }

    /** Returns the problems of the tests that have passed. A future is unread only once all tests have run. */
    public synchronized List<ThreadProblem> threadProblems() {
        List<ThreadProblem> problems = new ArrayList<>();
        symptoms.forEach((position, ofTest) -> passedTestAt(position).ifPresent(test -> ofTest.stream()
                .flatMap(symptom -> symptom.get().stream())
                .filter(symptom -> complete || (position < count && symptom.type() != ThreadProblem.Type.UNREAD))
                .forEach(symptom -> problems.add(new ThreadProblem(test, "", symptom)))));
        threads().ifPresent(report -> problems.addAll(report.waits()));
        return problems;
    }

    /** Returns the first problem that fails a check. */
    public Optional<ThreadProblem> problem(TestCheck check) {
        return threadProblems().stream().filter(problem -> problem.fails(check)).findFirst();
    }

    /** Returns true if a test has {@linkplain #started started}, and has not finished. */
    public synchronized boolean isInTest() {
        return running != null;
    }

    /**
     * Returns the test that ran next after the given {@link #count} of results, or else the last test that ran. Returns
     * empty if that test did not pass.
     */
    public synchronized Optional<String> passedTestAt(int position) {
        Predicate<String> ran = test -> results.get(test).status() != TestResult.Status.SKIPPED;
        Optional<String> next = reported.subList(position, reported.size()).stream().filter(ran).findFirst();
        Optional<String> last = reported.stream().filter(ran).reduce((earlier, later) -> later);
        Optional<String> test = next.isPresent() ? next : last;
        return test.filter(name -> results.get(name).status() == TestResult.Status.PASSED);
    }

    /** Returns true if a blocked call or an exceeded limit has decided the result of any test. */
    public synchronized boolean hasUncontrolledResult() {
        return results.values().stream().anyMatch(result -> result.uncontrolled() != null);
    }

    /** Returns true if the framework has run all tests. */
    public synchronized boolean isComplete() {
        return complete;
    }

    /** Returns the number of results that were reported. Any thread may call this method. */
    public int count() {
        return count;
    }

    /** Returns the names of the planned tests, in order. */
    public synchronized List<String> planned() {
        return List.copyOf(planned);
    }

    /** Returns the results by test name, in the order in which the tests ran. */
    public synchronized Map<String, TestResult> results() {
        return new LinkedHashMap<>(results);
    }

    /** Returns true if anything ran concurrently with the test thread during a test or a fixture. */
    public boolean isConcurrent() {
        return lastWorkStep > BEFORE_FIRST_STEP;
    }

    /** Returns the tests in which other code could run concurrently with the test thread, including during setup. */
    public synchronized Set<String> concurrentTests() {
        return Set.copyOf(concurrent);
    }

    /** Returns the tests that have {@linkplain #varied used} a clock or chance. Concurrent ones may be missing. */
    public synchronized Set<String> varyingTests() {
        return varying.tests();
    }

    /** Returns the tests that have run a changed line, if {@linkplain #watchChanges that was watched}. */
    public synchronized Set<String> changedTests() {
        return changed.tests();
    }

    /** Returns a test's last {@linkplain #denied blocked} call, or null. */
    public synchronized UncontrolledBehavior denial(String test) {
        return denials.get(test);
    }

    /** Returns the description of the first deadlock during a test, or null. */
    public synchronized Clause deadlock(String test) {
        return deadlocks.get(test);
    }

    /** Returns the result of a test, or null if it has none. */
    public synchronized TestResult result(String test) {
        return results.get(test);
    }

    public synchronized List<Remark> remarks() {
        return List.copyOf(remarks);
    }
}
