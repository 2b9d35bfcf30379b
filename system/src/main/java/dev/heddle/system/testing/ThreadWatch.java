package dev.heddle.system.testing;

import dev.heddle.harness.invariant.CauseChain;
import dev.heddle.harness.invariant.FailedExit;
import dev.heddle.harness.world.error.InjectedException;
import dev.heddle.jvm.thread.ApplicationThreads;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.system.suite.TestFailure;
import dev.heddle.system.suite.TestProgram;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.ThreadProblem;
import dev.heddle.system.suite.ThreadProblem.Type;
import dev.heddle.system.suite.ThreadReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/** The threads that the tests of one execution start, and how they end. */
final class ThreadWatch implements ApplicationThreads.Listener {
    private final TestProgram program;
    private final TestProgress progress;
    private final ApplicationThreads threads;
    private final Consumer<TestFailure> onDeath;
    private final Map<SimulatedThread, Start> starts = new LinkedHashMap<>();
    private final Map<SimulatedThread, TestFailure> deaths = new HashMap<>();

    /**
     * @param position the number of results before the test that the thread belongs to
     * @param inTest false if a fixture may have started the thread, which may then serve all tests
     */
    private record Start(int position, boolean inTest, String origin) {}

    ThreadWatch(TestProgram program, ApplicationThreads threads, Consumer<TestFailure> onDeath) {
        this.program = program;
        this.threads = threads;
        this.onDeath = onDeath;
        progress = program.progress();
    }

    @Override
    public void started(SimulatedThread thread, String origin) {
        Start parent = starts.get(SimulatedThread.current());
        starts.put(thread, parent != null && parent.inTest
                ? new Start(parent.position, true, origin)
                : new Start(progress.count(), progress.isInTest(), origin));
    }

    @Override
    public boolean died(SimulatedThread thread, Throwable thrown) {
        boolean isReported = progress.threads().isPresent();
        if (!isReported) {
            recordDeath(thread, thrown);
        }
        return progress.isComplete();
    }

    private void recordDeath(SimulatedThread thread, Throwable thrown) {
        TestFailure death = Carrier.withoutEffect(
                () -> isIntended(thrown) ? null : TestFailure.ofDeath(thread.name(), thrown, program::location));
        if (death != null) {
            deaths.put(thread, death);
            onDeath.accept(death);
        }
    }

    /** Returns true if Heddle or an interrupt has stopped a thread. Many tasks rethrow an interrupt in order to end. */
    private static boolean isIntended(Throwable thrown) {
        return thrown instanceof FailedExit || InjectedException.causes(thrown)
                || CauseChain.anyMatch(thrown, InterruptedException.class::isInstance);
    }

    /** Returns the report for threads that had no chance to finish, so that only their deaths count. */
    ThreadReport reportDeaths() {
        return report(thread -> Optional.empty());
    }

    ThreadReport reportDeathsAndWaits() {
        return report(this::blocked);
    }

    /** @param waitOf returns the problem of a thread that has not died */
    private ThreadReport report(Function<SimulatedThread, Optional<TestFailure>> waitOf) {
        List<ThreadProblem> problems = new ArrayList<>();
        Map<String, Set<String>> ended = new HashMap<>();
        Map<String, Set<String>> unfinished = new HashMap<>();
        starts.forEach((thread, start) -> {
            Optional<String> passedTest = progress.passedTestAt(start.position);
            if (passedTest.isEmpty()) {
                return;
            }
            String test = passedTest.get();
            boolean hasDied = deaths.containsKey(thread);
            ended.computeIfAbsent(test, name -> new HashSet<>()).add(start.origin);
            if (!thread.hasEnded() || hasDied) {
                unfinished.computeIfAbsent(test, name -> new HashSet<>()).add(start.origin);
            }
            Optional<TestFailure> problem = hasDied ? Optional.of(deaths.get(thread)) : waitOf.apply(thread);
            problem.ifPresent(failure -> problems.add(new ThreadProblem(test, start.origin, failure)));
        });
        // Several threads may have one origin, which has ended only if all of them have.
        unfinished.forEach((test, origins) -> ended.get(test).removeAll(origins));
        problems.sort(Comparator.comparing(ThreadProblem::type));
        return new ThreadReport(problems, ended);
    }

    private Optional<TestFailure> blocked(SimulatedThread thread) {
        return threads.blockedStack(thread).map(stack -> {
            Optional<String> deadlock = threads.deadlock(thread);
            return TestFailure.ofWait(deadlock.isPresent() ? Type.DEADLOCKED : Type.BLOCKED,
                    deadlock.orElse(thread.name() + " is still waiting after the tests, without a timeout"), stack,
                    program::location);
        });
    }
}
