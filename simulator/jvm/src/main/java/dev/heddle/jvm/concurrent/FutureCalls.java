package dev.heddle.jvm.concurrent;

import dev.heddle.harness.invariant.CauseChain;
import dev.heddle.harness.invariant.UnreadableException;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.support.text.StableText;
import dev.heddle.harness.world.Excuses;
import dev.heddle.harness.world.FailureQuestions;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.disk.ProcessEnded;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import dev.heddle.jvm.process.FailedFutures;
import dev.heddle.jvm.process.FailedFutures.State;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.race.ConcurrentObjects;
import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.stack.Frames;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.Unsimulated;
import java.net.SocketException;
import java.nio.channels.ClosedChannelException;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountedCompleter;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.RunnableScheduledFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The calls with which futures catch exceptions, and pass them on; see {@link FailedFutures}. */
public final class FutureCalls {
    private static final String COMPLETABLE = "java.util.concurrent.CompletableFuture";
    private static final String TASK = "java.util.concurrent.FutureTask";
    private static final String FORK_JOIN = "java.util.concurrent.ForkJoinTask";
    /** The state of a {@code FutureTask} that has thrown. */
    private static final int EXCEPTIONAL = 3;

    private FutureCalls() {}

    @Intercept.BeforeBody({TASK + ".setException", FORK_JOIN + ".trySetThrown"})
    public static void beforeTaskFails(Object task, Throwable thrown) {
        if (SimulatedThread.current() != null && !((Future<?>) task).isCancelled()) {
            recordFailure(task, thrown);
            if (task instanceof CountedCompleter<?>) {
                FailedFutures futures = SimulatedProcess.current().futures();
                withException(task, earlier -> futures.supersede(thrown, earlier));
            }
        }
    }

    /**
     * Ignores an exception that a future only propagates, and that may have been read already. A callback of {@code
     * whenComplete} fails in this way too. If its source has failed as well, its own exception is only suppressed.
     */
    @Intercept.BeforeBody(COMPLETABLE + ".encodeThrowable")
    public static void beforeFuturePassesOn(Throwable thrown, Object source) {
        if (SimulatedThread.current() == null) {
            return;
        }
        if (Unsimulated.call(() -> HeldExceptions.seenIn(source)).orElse(null) != thrown) {
            recordFailure(null, thrown);
        } else {
            for (Throwable suppressed : Unsimulated.call(thrown::getSuppressed)) {
                beforeHandOver(source, suppressed);
            }
        }
    }

    @Intercept.BeforeBody(COMPLETABLE + ".encodeThrowable")
    public static void beforeFutureFails(Throwable thrown) {
        recordFailure(null, thrown);
    }

    /** Excuses the exception of a task whose future has been cancelled, or has timed out. */
    @Intercept.BeforeBody(COMPLETABLE + ".completeThrowable")
    public static void beforeStageFails(CompletableFuture<?> future, Throwable thrown) {
        SimulatedProcess process = SimulatedProcess.current();
        if (process != null && Unsimulated.call(() -> HeldExceptions.seenIn(future)).isPresent()) {
            track(thrown, State.DOUBTFUL, process);
        }
    }

    @Intercept.BeforeBody(COMPLETABLE + ".completeThrowable")
    public static void beforeStagePassesOn(CompletableFuture<?> future, Throwable thrown, Object source) {}

    /** Records an assertion that is put into a future explicitly. Other such exceptions are ordinary results. */
    @Intercept.BeforeBody(COMPLETABLE + ".completeExceptionally")
    public static void beforeHandOver(Object future, @Nullable Throwable thrown) {
        SimulatedThread thread = SimulatedThread.current();
        if (thread == null || thrown == null) {
            return;
        }
        SimulatedProcess process = SimulatedProcess.of(thread);
        Carrier.withoutEffect(() -> {
            if (isReportable(thrown, process) && FailedFutures.assertionIn(thrown).isPresent()
                    && !process.futures().contains(thrown)) {
                process.futures().add(thread, thrown, applicationFrames(thrown, process), State.DOUBTFUL);
            }
            return null;
        });
    }

    /** Records for explanations that the application completes a future. */
    @Intercept.BeforeBody(COMPLETABLE + ".complete")
    public static void beforeComplete(CompletableFuture<?> future, Object value) {
        StepNotes notes = PoolCalls.notes();
        if (notes != null && notes.site().callee().equals("complete")
                && SimulatedProcess.current().frames().isCalledByApplication()) {
            notes.add(Note.Kind.ACTION, describeCompletion(future, value), "");
        }
    }

    private static Clause describeCompletion(CompletableFuture<?> future, Object value) {
        if (Carrier.withoutEffect(future::isDone)) {
            return Clause.of("tries to complete a future that is already done");
        }
        boolean isShown = value instanceof Integer || value instanceof Long || value instanceof Boolean;
        return Clause.of("completes a future%s", isShown ? Clause.of(" with %s", value) : "");
    }

    /** @param task null for a stage of a {@code CompletableFuture} */
    private static void recordFailure(Object task, Throwable thrown) {
        SimulatedProcess process = SimulatedProcess.current();
        if (process == null) {
            return;
        }
        if (StepNotes.current() != null) {
            note(task, thrown, process);
        }
        track(thrown, State.LOST, process);
        if (isPeriodic(task)) {
            askAboutPeriodicTask(thrown, process);
        }
    }

    private static boolean isPeriodic(Object task) {
        return ConcurrentObjects.contains(task) && task instanceof RunnableScheduledFuture<?> scheduled
                && scheduled.isPeriodic();
    }

    /** An exception cancels all later runs, so the task ends for good, as a thread does. */
    private static void askAboutPeriodicTask(Throwable thrown, SimulatedProcess process) {
        Node node = process.node();
        Port port = process.jvm().port();
        if (node == null || node.isServer() || Excuses.isEnding(node)) {
            return;
        }
        Carrier.withoutEffect(() -> {
            if (isOfApplication(thrown, process)) {
                port.question(
                        FailureQuestions.ofDeath(node, "periodic task", UnreadableException.unlessReadable(thrown)));
            }
            return null;
        });
    }

    /** Records an exception that a task has thrown, if the application's code has a part in that task. */
    private static void track(@Nullable Throwable thrown, State state, SimulatedProcess process) {
        SimulatedThread thread = SimulatedThread.current();
        if (thread == null || thrown == null) {
            return;
        }
        List<String> frames = Carrier
                .withoutEffect(() -> isReportable(thrown, process) ? applicationFrames(thrown, process) : List.of());
        if (frames.isEmpty()) {
            return;
        }
        // A thread that waits for a task may run it, and its own frames are not those of the task.
        Throwable here = new Throwable();
        Carrier.withoutEffect(() -> {
            List<String> callers = applicationFrames(here, process);
            List<String> own = frames.stream().filter(frame -> !callers.contains(frame)).toList();
            // JUnit may trim the task's frames from the stack of an assertion.
            boolean isTrimmed = own.isEmpty() && FailedFutures.assertionIn(thrown).isPresent();
            boolean isStopped = thread.wasInterrupted()
                    || CauseChain.distinct(thrown).stream().anyMatch(FutureCalls::stopsTask);
            List<String> taskFrames = isTrimmed ? frames : own;
            State initial = isStopped ? State.DOUBTFUL : state;
            process.futures().add(thread, thrown, taskFrames, initial);
            return null;
        });
    }

    /** On a client's machine, only assertions count. On a node of a scenario, a fault excuses any exception. */
    private static boolean isReportable(Throwable thrown, SimulatedProcess process) {
        if (process.futures().hasListener()) {
            return true;
        }
        Node node = process.node();
        if (node == null) {
            // Heddle's own background work, such as ending the asks of the last execution.
            return false;
        }
        return node.isClient()
                ? FailedFutures.assertionIn(thrown).isPresent()
                : !process.jvm().port().excuses().isAffected(node);
    }

    private static List<String> applicationFrames(Throwable thrown, SimulatedProcess process) {
        List<Throwable> chain = CauseChain.distinct(thrown);
        return Unsimulated.call(() -> chain.stream().flatMap(cause -> Frames.own(cause.getStackTrace()))
                .filter(frame -> process.isApplication(frame.getClassName()))
                .map(frame -> frame.getClassName() + "." + frame.getMethodName() + ":" + frame.getLineNumber())
                .distinct().toList());
    }

    private static void note(Object task, Throwable thrown, SimulatedProcess process) {
        boolean periodic = isPeriodic(task);
        if (thrown == null || thrown instanceof ProcessEnded) {
            return;
        }
        // An exception that merely stops a task matters only if it also cancels the later runs.
        if (!periodic && Carrier.withoutEffect(() -> CauseChain.anyMatch(thrown, FutureCalls::stopsTask))) {
            return;
        }
        process.frames().siteOf(thrown).ifPresent(site -> {
            Clause clause = Clause.of(
                    periodic ? "throws %s, which cancels the periodic task" : "throws %s, which its future keeps",
                    Carrier.withoutEffect(() -> Excerpt.ofValue(StableText.of(thrown))));
            StepNotes.current().addException(thrown, true, () -> new Note(Note.Kind.SETBACK, clause, "", site));
        });
    }

    /** Returns false for library tasks, and for exceptions that merely signal that a task was stopped. */
    private static boolean isOfApplication(Throwable thrown, SimulatedProcess process) {
        return !CauseChain.anyMatch(thrown, FutureCalls::stopsTask) && Unsimulated.call(() -> Frames
                .own(thrown.getStackTrace()).map(StackTraceElement::getClassName).anyMatch(process::isApplication));
    }

    private static boolean stopsTask(Throwable thrown) {
        return thrown instanceof InterruptedException || thrown instanceof CancellationException
                || thrown instanceof RejectedExecutionException || thrown instanceof ClosedChannelException
                || thrown instanceof ProcessEnded || thrown.getClass() == SocketException.class;
    }

    @Intercept.BeforeBody(TASK + ".report")
    public static void beforeTaskReports(Object task, int state) {
        if (state == EXCEPTIONAL) {
            beforeFailureIsRead(task);
        }
    }

    /** @param result wrapped by the JDK only if it is an exception or null */
    @Intercept.BeforeBody({COMPLETABLE + ".reportGet", COMPLETABLE + ".reportJoin"})
    public static void beforeFutureReports(Object result) {
        if (result != null && result.getClass().getName().equals(COMPLETABLE + "$AltResult")) {
            beforeFailureIsRead(result);
        }
    }

    @Intercept.BeforeBody({COMPLETABLE + ".uniHandle", COMPLETABLE + ".uniExceptionally"})
    public static void beforeHandlerRuns(Object dependent, Object result) {
        beforeFailureIsRead(result);
    }

    /** Records a callback that runs after any outcome, and so may not look at an exception. */
    @Intercept.BeforeBody(COMPLETABLE + ".uniWhenComplete")
    public static void beforeCallbackRuns(Object dependent, Object result) {
        advance(result, State.DOUBTFUL);
    }

    /** Excuses the losers of {@code invokeAny}. Whoever else cancels a failed task believes that it still runs. */
    @Intercept.BeforeBody({TASK + ".cancel", FORK_JOIN + ".cancel"})
    public static void beforeCancel(Object future) {
        SimulatedProcess process = SimulatedProcess.current();
        if (process != null && !process.futures().isEmpty()
                && Unsimulated.call(() -> HeldExceptions.isCalledBy("invokeAny"))) {
            advance(future, State.DOUBTFUL);
        }
    }

    /** @param holder an exception, or a JDK object that may {@linkplain HeldExceptions hold} one */
    @Intercept.BeforeBody({COMPLETABLE + ".uniComposeExceptionallyStage",
        COMPLETABLE + "$UniComposeExceptionally.tryFire", COMPLETABLE + ".isCompletedExceptionally",
        COMPLETABLE + ".state", COMPLETABLE + ".exceptionNow", TASK + ".state", FORK_JOIN + ".getException",
        FORK_JOIN + ".isCompletedAbnormally"})
    public static void beforeFailureIsRead(@Nullable Object holder) {
        advance(holder, State.HANDLED);
    }

    private static void advance(@Nullable Object holder, State state) {
        SimulatedProcess process = SimulatedProcess.current();
        if (process != null && !process.futures().isEmpty()) {
            withException(holder, thrown -> process.futures().advance(thrown, state));
        }
    }

    private static void withException(@Nullable Object holder, Consumer<Throwable> observer) {
        Unsimulated.call(() -> HeldExceptions.seenIn(holder)).ifPresent(thrown -> Carrier.withoutEffect(() -> {
            observer.accept(thrown);
            return null;
        }));
    }
}
