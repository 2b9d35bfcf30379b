package dev.heddle.system.testing;

import dev.heddle.harness.invariant.CauseChain;
import dev.heddle.harness.invariant.FailedExit;
import dev.heddle.harness.world.error.InjectedException;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.jvm.process.FailedFutures;
import dev.heddle.jvm.thread.ApplicationThreads;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.LeftoverWork;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.Unsimulated;
import dev.heddle.system.suite.Symptom;
import dev.heddle.system.suite.TestFailure;
import dev.heddle.system.suite.TestProgram;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.ThreadProblem;
import dev.heddle.system.suite.ThreadProblem.Type;
import dev.heddle.system.suite.ThreadReport;
import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The threads that the tests of one execution start, and the problems that they have. */
final class ThreadWatch implements ApplicationThreads.Listener, FailedFutures.Listener {
    /** The number of recent tasks whose tests are remembered. */
    private static final int MAX_TASKS = 1_000;

    private final TestProgram program;
    private final TestProgress progress;
    private final Consumer<TestFailure> onProblem;
    private final Map<SimulatedThread, Start> starts = new LinkedHashMap<>();
    private final Set<SimulatedThread> dead = new HashSet<>();
    /** The positions and ids of the symptoms so far. A race may recur in every step. */
    private final Set<String> recorded = new HashSet<>();
    /** The recent tasks, latest first. A map would assign identity hashes, which would change the execution. */
    private final Deque<Submission> submissions = new ArrayDeque<>();

    private record Submission(WeakReference<Object> task, int position) {}

    /**
     * @param position the number of results before the test that the thread belongs to
     * @param inTest false if a fixture may have started the thread, which may then serve all tests
     */
    private record Start(int position, boolean inTest, String origin) {}

    ThreadWatch(TestProgram program, Consumer<TestFailure> onProblem) {
        this.program = program;
        this.onProblem = onProblem;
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
    public void submits(SimulatedThread thread, Object task) {
        Unsimulated.run(() -> submissions.addFirst(new Submission(new WeakReference<>(task), positionOf(thread))));
        if (submissions.size() > MAX_TASKS) {
            submissions.removeLast();
        }
    }

    @Override
    public void takes(SimulatedThread worker, Object task) {
        Unsimulated.run(() -> submissions.stream().filter(submission -> submission.task.refersTo(task)).findFirst()
                .ifPresent(submission -> progress.leftovers().assign(worker, submission.position)));
    }

    @Override
    public boolean died(SimulatedThread thread, Throwable thrown) {
        describe(Type.DIED, thread, thrown).ifPresent(death -> {
            dead.add(thread);
            // A correct test may stop a thread that fails an assertion if it is interrupted.
            record(positionOf(thread), thread.wasInterrupted() ? death : failingFor(thrown, death));
        });
        return progress.isComplete();
    }

    @Override
    public void added(SimulatedThread thread, FailedFutures.Group group) {
        describe(Type.UNREAD, thread, group.first()).ifPresent(doubtful -> {
            Symptom lost = failingFor(group.first(), doubtful);
            progress.observed(positionOf(thread), () -> switch (group.state()) {
                case LOST -> Optional.of(lost);
                case DOUBTFUL -> Optional.of(doubtful);
                case HANDLED -> Optional.empty();
            });
            onProblem.accept(lost.failure());
        });
    }

    private static Symptom failingFor(Throwable thrown, Symptom question) {
        return Carrier.withoutEffect(() -> question.failingFor(thrown));
    }

    /** Returns the symptom for an exception that nothing has handled, unless it has only stopped its thread. */
    private Optional<Symptom> describe(Type type, SimulatedThread thread, Throwable thrown) {
        return Carrier.withoutEffect(() -> isIntended(thrown)
                ? Optional.empty()
                : Optional.of(Symptom.ofException(type, thread.name(), thrown, program)));
    }

    /** Returns true if Heddle or an interrupt has stopped a thread. Many tasks rethrow an interrupt in order to end. */
    private static boolean isIntended(Throwable thrown) {
        return thrown instanceof FailedExit || InjectedException.causes(thrown)
                || UncontrolledBehavior.isRefusal(thrown)
                || CauseChain.anyMatch(thrown, InterruptedException.class::isInstance);
    }

    @Override
    public int positionOf(SimulatedThread thread) {
        Start start = starts.get(thread);
        LeftoverWork work = progress.leftovers();
        if (start == null || thread.realThread() instanceof ForkJoinWorkerThread) {
            return work.positionOfTask(thread).orElseGet(() -> work.positionOf(thread));
        }
        return work.positionOfTask(thread).orElse(start.position);
    }

    void record(int position, Symptom symptom) {
        if (recorded.add(position + " " + symptom.id())) {
            progress.observed(position, () -> Optional.of(symptom));
        }
        onProblem.accept(symptom.failure());
    }

    /** Returns the threads that have ended, and those that wait for good. */
    ThreadReport report(ApplicationThreads threads) {
        List<ThreadProblem> waits = new ArrayList<>();
        Map<String, Set<String>> ended = new HashMap<>();
        Map<String, Set<String>> unfinished = new HashMap<>();
        starts.forEach((thread, start) -> {
            Optional<String> passedTest = progress.passedTestAt(start.position);
            if (passedTest.isEmpty()) {
                return;
            }
            String test = passedTest.get();
            ended.computeIfAbsent(test, name -> new HashSet<>()).add(start.origin);
            if (!thread.hasEnded() || dead.contains(thread)) {
                unfinished.computeIfAbsent(test, name -> new HashSet<>()).add(start.origin);
            }
            threads.blockedStack(thread).map(stack -> describeWait(stack, thread, threads.deadlock(thread)))
                    .ifPresent(wait -> waits.add(new ThreadProblem(test, start.origin, wait)));
        });
        // Several threads may have one origin, which has ended only if all of them have.
        unfinished.forEach((test, origins) -> ended.get(test).removeAll(origins));
        return new ThreadReport(waits.stream().map(wait -> withWholeDeadlock(wait, waits)).toList(), ended);
    }

    private Symptom describeWait(StackTraceElement[] stack, SimulatedThread thread, Optional<String> deadlock) {
        TestFailure wait = TestFailure.ofWait(deadlock.isPresent() ? Type.DEADLOCKED : Type.BLOCKED,
                deadlock.orElse(thread.name() + " is still waiting after the tests, without a timeout"), stack,
                program::location);
        return new Symptom(wait, wait.type(), wait.decisiveFrames(Stream.of(stack), program.className()));
    }

    /** Gives the deadlocked threads of a test the same frames, so that they are one finding. */
    private static ThreadProblem withWholeDeadlock(ThreadProblem wait, List<ThreadProblem> all) {
        if (wait.symptom().type() != Type.DEADLOCKED) {
            return wait;
        }
        List<StackTraceElement> frames = all.stream().filter(other -> other.test().equals(wait.test()))
                .map(ThreadProblem::symptom).filter(symptom -> symptom.type() == Type.DEADLOCKED)
                .flatMap(symptom -> symptom.frames().stream())
                .sorted(Comparator.comparing(StackTraceElement::getClassName)
                        .thenComparingInt(StackTraceElement::getLineNumber))
                .toList();
        Symptom whole = new Symptom(wait.failure(), wait.symptom().kind(), frames);
        return new ThreadProblem(wait.test(), wait.origin(), whole);
    }
}
