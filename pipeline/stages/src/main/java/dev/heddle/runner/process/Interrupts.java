package dev.heddle.runner.process;

import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Handles process termination (Ctrl-C, SIGTERM) while a command is running.
 *
 * <p>A command that can save partial results registers an action with {@link #onInterrupt}, and gets time to finish.
 * Any other command exits immediately after a final message.
 */
public final class Interrupts {
    /** The time that a command has after an interrupt. */
    public static final long GRACE_SECONDS = 20;
    /** The part of that time in which a failure may still be explained. The rest is for reporting the results. */
    private static final long EXPLAINING_SECONDS = 15;

    private final CountDownLatch finished = new CountDownLatch(1);
    private volatile boolean requested;
    private volatile boolean overdue;
    private volatile @Nullable Runnable stop;
    private volatile Runnable lastWords = () -> {};
    private volatile Consumer<Throwable> exited = caller -> {};

    /** Returns true if the process was asked to terminate. */
    public boolean requested() {
        return requested;
    }

    /** Returns true if the process has only enough time left to report its results. */
    public boolean isOverdue() {
        return overdue;
    }

    /**
     * Sets a non-blocking action that stops the command. If an interrupt has already arrived, the action runs
     * immediately, possibly twice.
     */
    public void onInterrupt(Runnable stopSoon) {
        stop = stopSoon;
        if (requested) {
            stopSoon.run();
        }
    }

    /** Sets the action that prints a final message if the command cannot finish in time. */
    public void lastWords(Runnable words) {
        lastWords = words;
    }

    /** Sets the handler for an application that terminates the process. It receives the caller's stack. */
    public void onExit(Consumer<Throwable> report) {
        exited = report;
    }

    /** Records that the command has finished, so that the hook does nothing. */
    public void finished() {
        finished.countDown();
    }

    /**
     * Installs the shutdown hook.
     *
     * @param end halts the process; receives false if the application called {@code System.exit}
     * @return false if the process is already shutting down
     */
    public boolean install(Consumer<Boolean> end) {
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> ended(end), "heddle-interrupted"));
            return true;
        } catch (IllegalStateException shutdownInProgress) {
            return false;
        }
    }

    /** Removes a shutdown hook, unless it is running already. */
    public static void removeHook(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException shuttingDown) {
            // The hook has been started.
        }
    }

    private void ended(Consumer<Boolean> end) {
        if (finished.getCount() == 0) {
            return;
        }
        Optional<Throwable> caller = callerOfExit();
        caller.ifPresentOrElse(exited, this::interrupt);
        end.accept(caller.isEmpty());
    }

    /** Returns the stack of the thread that called {@code System.exit}; empty after a signal. */
    private static Optional<Throwable> callerOfExit() {
        return Thread.getAllStackTraces().values().stream()
                .filter(stack -> Stream.of(stack).anyMatch(frame -> frame.getMethodName().equals("exit")
                        && frame.getClassName().equals(Runtime.class.getName())))
                .findFirst()
                .map(stack -> {
                    Throwable caller = new Throwable("the call to System.exit");
                    caller.setStackTrace(stack);
                    return caller;
                });
    }

    void interrupt() {
        requested = true;
        Runnable stopSoon = stop;
        try {
            if (stopSoon != null) {
                stopSoon.run();
                overdue = !finished.await(EXPLAINING_SECONDS, TimeUnit.SECONDS);
                if (finished.await(GRACE_SECONDS - EXPLAINING_SECONDS, TimeUnit.SECONDS)) {
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        lastWords.run();
    }
}
