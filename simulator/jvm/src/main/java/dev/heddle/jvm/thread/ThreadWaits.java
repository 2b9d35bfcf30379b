package dev.heddle.jvm.thread;

import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.delivery.Deviations;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import java.util.Optional;

/** The simulated forms of {@code synchronized}, {@code wait}, {@code notify}, {@code sleep} and {@code interrupt}. */
public final class ThreadWaits {
    private ThreadWaits() {}

    /** Called before a thread, which must be the caller, takes a monitor. Returns when the monitor is free. */
    public static void enterMonitor(SimulatedThread thread, Object lock) {
        thread.process.runtime.locks.enter(thread, lock);
    }

    /** Implements {@link Object#wait} for the calling thread, which holds the lock. Returns true if it is notified. */
    public static boolean awaitNotification(SimulatedThread thread, Object lock, long nanos) {
        thread.process.runtime.locks.await(thread, lock, nanos);
        return thread.notified;
    }

    /** Wakes all simulated threads that wait on a monitor, or one of them. Does nothing for an observer. */
    public static void notifyWaiters(Object lock, boolean all) {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null) {
            ThreadRuntime runtime = thread.process.runtime;
            WaitNotes.noteNotify(thread, runtime.locks.notifyWaiters(runtime, lock, all), all);
        }
    }

    /** Suspends a thread, which must be the caller, until the time has passed or the thread is interrupted. */
    public static void sleep(SimulatedThread thread, long nanos) {
        thread.await(SimulatedThread.State.SLEEPING, nanos);
    }

    /**
     * Suspends a thread that halts its process, which must be the caller, until the process has ended. If its stack
     * unwound before that, other threads could take its locks, and go on with the state that it has given up on.
     * Returns at once if the thread cannot be suspended here.
     */
    public static void awaitEndOfProcess(SimulatedThread thread) {
        if (!thread.canRunBesideOthers() || !thread.canBePreempted()) {
            return;
        }
        while (thread.process.isAlive()) {
            sleep(thread, SimulatedThread.FOREVER);
        }
    }

    /** Suspends a thread, which must be the caller, until it is {@linkplain #signal signaled}. May return early. */
    public static void awaitSignal(SimulatedThread thread) {
        thread.await(SimulatedThread.State.PARKED, SimulatedThread.FOREVER);
    }

    /** Wakes a thread if it is still in {@link #awaitSignal}. */
    public static void signal(SimulatedThread thread) {
        if (thread.state == SimulatedThread.State.PARKED) {
            thread.wake();
        }
    }

    /** Interrupts another thread of the caller's simulation. Ignores all other threads. */
    public static void interrupt(Thread target) {
        SimulatedThread thread = SimulatedThread.on(target);
        if (thread != null && thread.process.runtime == SimulatedThread.current().process.runtime) {
            thread.interrupted = true;
            thread.wasInterrupted = true;
            WaitNotes.noteInterrupt(thread);
            switch (thread.state) {
                case PARKED, SLEEPING, WAITING -> thread.wake();
                default -> {}
            }
        }
    }

    /** Returns true if the calling thread's next wait should end immediately with a spurious wake-up. */
    public static boolean wakesSpuriously() {
        SimulatedThread thread = SimulatedThread.current();
        if (thread == null) {
            return false;
        }
        Deviations deviations = thread.process.runtime.world.deviations();
        if (!deviations.mayWakeSpuriously() || !thread.canRunBesideOthers()) {
            return false;
        }
        if (Thread.currentThread().isInterrupted()) {
            // The wait ends anyway.
            return false;
        }
        Optional<String> location = thread.process.frames().callerOfWait();
        if (location.isEmpty()) {
            // Only the application's own waits are tested.
            return false;
        }
        boolean wakes = deviations.wakesSpuriously(thread.owner(), location.get());
        if (wakes) {
            StepNotes.note(Note.Kind.EVENT, () -> Clause.of("wakes up spuriously"));
        }
        return wakes;
    }
}
