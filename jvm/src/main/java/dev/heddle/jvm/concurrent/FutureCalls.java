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
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.race.ConcurrentObjects;
import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.stack.Frames;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.Unsimulated;
import java.net.SocketException;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.RunnableScheduledFuture;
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
        }
    }

    /** Ignores an exception that a future only propagates, and that may have been read already. */
    @Intercept.BeforeBody(COMPLETABLE + ".encodeThrowable")
    public static void beforeFuturePassesOn(Throwable thrown, Object source) {}

    @Intercept.BeforeBody(COMPLETABLE + ".encodeThrowable")
    public static void beforeFutureFails(Throwable thrown) {
        recordFailure(null, thrown);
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
        if (thrown != null && process.futures().listener().isPresent()) {
            process.futures().listener().get().caught(thrown);
        }
        if (process.futures().isEmpty() && isReportable(thrown, process)) {
            process.futures().recordFirst(thrown);
        }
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

    private static boolean isReportable(Throwable thrown, SimulatedProcess process) {
        boolean isUnexpected = process.node().isClient()
                ? thrown instanceof AssertionError
                : !process.jvm().port().excuses().isAffected(process.node());
        return isUnexpected && Carrier.withoutEffect(() -> isOfApplication(thrown, process));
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

    @Intercept.BeforeBody({COMPLETABLE + ".uniHandle", COMPLETABLE + ".uniWhenComplete",
        COMPLETABLE + ".uniExceptionally"})
    public static void beforeHandlerRuns(Object dependent, Object result) {
        beforeFailureIsRead(result);
    }

    /** @param holder an exception, or a JDK object that may {@linkplain HeldExceptions hold} one */
    @Intercept.BeforeBody({COMPLETABLE + ".uniComposeExceptionallyStage",
        COMPLETABLE + "$UniComposeExceptionally.tryFire", COMPLETABLE + ".isCompletedExceptionally",
        COMPLETABLE + ".state?", COMPLETABLE + ".exceptionNow?", TASK + ".state?", FORK_JOIN + ".getException",
        FORK_JOIN + ".getThrowableException?", FORK_JOIN + ".isCompletedAbnormally"})
    public static void beforeFailureIsRead(@Nullable Object holder) {
        SimulatedProcess process = SimulatedProcess.current();
        if (process == null) {
            return;
        }
        process.futures().recordRead();
        if (process.futures().listener().isPresent()) {
            Unsimulated.call(() -> HeldExceptions.seenIn(holder)).ifPresent(process.futures().listener().get()::read);
        }
    }
}
