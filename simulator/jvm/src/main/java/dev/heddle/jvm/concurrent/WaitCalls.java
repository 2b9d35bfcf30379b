package dev.heddle.jvm.concurrent;

import dev.heddle.jvm.fiber.VirtualThreads;
import dev.heddle.jvm.lang.Instructions;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.rewriting.Memory;
import dev.heddle.jvm.stack.ApplicationFrames;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.Parking;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.Spinning;
import dev.heddle.jvm.thread.ThreadWaits;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.AbstractQueuedLongSynchronizer;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;

/**
 * The primitives behind all waiting: park, wait, sleep and yield. {@link ApplicationFrames} knows the handlers that are
 * not named after their JDK method.
 */
public final class WaitCalls {
    private WaitCalls() {}

    /**
     * Parks a simulated thread in simulated time, and any other thread in real time.
     *
     * @param time a deadline in milliseconds if it is absolute, otherwise nanoseconds or 0 for no limit
     */
    @Intercept.Call(value = "jdk.internal.misc.Unsafe.park", by = Intercept.Callers.JDK)
    public static void park(Object unsafe, boolean absolute, long time) {
        SimulatedThread thread = SimulatedThread.current();
        if (thread == null) {
            Memory.UNSAFE.park(absolute, time);
        } else {
            Parking.park(thread, timeoutNanos(thread, absolute, time));
        }
    }

    private static long timeoutNanos(SimulatedThread thread, boolean absolute, long time) {
        if (absolute) {
            return TimeUnit.MILLISECONDS.toNanos(time) - SimulatedProcess.of(thread).machine().wallNanos();
        }
        return time == 0 ? SimulatedThread.FOREVER : time;
    }

    @Intercept.Body(VirtualThreads.BOUND_CLASS + ".park")
    public static void parkVirtual() {
        park(null, false, 0);
    }

    @Intercept.Body(VirtualThreads.BOUND_CLASS + ".parkNanos")
    public static void parkVirtual(Object thread, long nanos) {
        // For this method, 0 does not mean forever.
        park(null, false, nanos > 0 ? nanos : -1);
    }

    @Intercept.Body(VirtualThreads.BOUND_CLASS + ".unpark")
    public static void unparkVirtual(Object target) {
        Parking.unpark((Thread) target);
    }

    /** Waits for the monitor of a stream before the call, because the body of a synchronized method is too late. */
    @Intercept.BeforeCall({"java.io.InputStream.read", "java.io.InputStream.skip", "java.io.InputStream.available",
        "java.io.InputStream.transferTo", "java.io.InputStream.mark", "java.io.InputStream.reset",
        "java.io.OutputStream.write", "java.io.DataOutput.write"})
    public static void beforeTransfer(Object stream) {
        if (stream instanceof BufferedInputStream || stream instanceof BufferedOutputStream
                || stream instanceof DataOutputStream) {
            Instructions.enterStream(stream);
        }
    }

    @Intercept.BeforeCall({"java.io.OutputStream.flush", "java.io.FilterOutputStream.flush"})
    public static void beforeFlush(Object stream) {
        if (stream instanceof BufferedOutputStream) {
            Instructions.enterStream(stream);
        }
    }

    /** Prevents engine and property code from blocking on a lock held by a suspended thread. */
    @Intercept.BeforeBody({"java.util.concurrent.locks.AbstractQueuedSynchronizer.acquireShared",
        "java.util.concurrent.locks.AbstractQueuedSynchronizer.acquire"})
    public static void beforeQueueing(AbstractQueuedSynchronizer lock, int count) {
        Parking.requireFreeIfObserving(lock);
    }

    @Intercept.BeforeBody({"java.util.concurrent.locks.AbstractQueuedLongSynchronizer.acquireShared",
        "java.util.concurrent.locks.AbstractQueuedLongSynchronizer.acquire"})
    public static void beforeQueueing(AbstractQueuedLongSynchronizer lock, long count) {
        Parking.requireFreeIfObserving(lock);
    }

    @Intercept.Call(value = "jdk.internal.misc.Unsafe.unpark", by = Intercept.Callers.JDK)
    public static void unpark(Object unsafe, Object target) {
        Parking.unpark((Thread) target);
    }

    @Intercept.Call("java.lang.Object.wait")
    public static void objectWait(Object lock) throws InterruptedException {
        objectWait(lock, 0, 0);
    }

    @Intercept.Call("java.lang.Object.wait")
    public static void objectWait(Object lock, long millis) throws InterruptedException {
        objectWait(lock, millis, 0);
    }

    @Intercept.Call("java.lang.Object.wait")
    @SuppressWarnings("WaitNotInLoop") // The loop is the application's business.
    public static void objectWait(Object object, long millis, int nanos) throws InterruptedException {
        Object lock = heldLock(object);
        SimulatedThread thread = SimulatedThread.current();
        if (thread == null || millis < 0 || nanos < 0 || !Thread.holdsLock(lock)) {
            lock.wait(millis, nanos);
            return;
        }
        requireNoInterrupt(null);
        if (ThreadWaits.wakesSpuriously()) {
            return;
        }
        long timeoutNanos = millis == 0 && nanos == 0 ? SimulatedThread.FOREVER : toNanos(millis, nanos);
        boolean isNotified = ThreadWaits.awaitNotification(thread, lock, timeoutNanos);
        if (!isNotified) {
            requireNoInterrupt(null);
        }
    }

    @Intercept.Call("java.lang.Object.notify")
    public static void objectNotify(Object object) {
        Object lock = heldLock(object);
        lock.notify();
        ThreadWaits.notifyWaiters(lock, false);
    }

    @Intercept.Call("java.lang.Object.notifyAll")
    public static void objectNotifyAll(Object object) {
        Object lock = heldLock(object);
        lock.notifyAll();
        ThreadWaits.notifyWaiters(lock, true);
    }

    @Intercept.Call(value = "java.lang.Thread.holdsLock", by = Intercept.Callers.CODE_UNDER_TEST)
    public static boolean holdsLock(Object object) {
        return Thread.holdsLock(heldLock(object));
    }

    /**
     * Returns the {@linkplain Instructions#lockOf substitute lock} for an object, unless the object itself is locked.
     */
    private static Object heldLock(Object object) {
        Object substitute = Instructions.lockOf(object);
        return substitute == object || Thread.holdsLock(object) ? object : substitute;
    }

    @Intercept.Call("java.lang.Thread.sleep")
    public static void sleep(long millis) throws InterruptedException {
        sleep(millis, 0);
    }

    /** Sleeps in simulated time. Returns immediately if the caller is an observer. */
    @Intercept.Call("java.lang.Thread.sleep")
    public static void sleep(long millis, int nanos) throws InterruptedException {
        Carrier carrier = Carrier.current();
        if (carrier == null || millis < 0 || nanos < 0) {
            Thread.sleep(millis, nanos);
        } else if (carrier.running() != null) {
            requireNoInterrupt("sleep interrupted");
            if (millis == 0 && nanos == 0) {
                yieldProcessor();
            } else {
                ThreadWaits.sleep(carrier.running(), toNanos(millis, nanos));
            }
            requireNoInterrupt("sleep interrupted");
        }
    }

    @Intercept.Call("java.lang.Thread.sleep")
    public static void sleep(Duration time) throws InterruptedException {
        if (!time.isNegative()) {
            sleep(time.toMillis(), time.toNanosPart() % 1_000_000);
        }
    }

    /**
     * Lets other threads run. The JDK's own calls are not intercepted, because its spin loops differ between versions,
     * and end in a call to {@code park} anyway.
     */
    @Intercept.Call(value = "java.lang.Thread.yield", by = Intercept.Callers.CODE_UNDER_TEST)
    public static void yieldProcessor() {
        giveWay(Spinning.YIELD_NANOS);
    }

    @Intercept.Call(value = "java.lang.Thread.onSpinWait", by = Intercept.Callers.CODE_UNDER_TEST)
    public static void spin() {
        giveWay(Spinning.SPIN_NANOS);
    }

    @SuppressWarnings("ThreadPriorityCheck") // Outside a simulation, the application's call keeps its effect.
    private static void giveWay(int nanos) {
        SimulatedThread thread = SimulatedThread.current();
        if (thread == null) {
            Thread.yield();
        } else {
            thread.spinning().giveWay(nanos);
        }
    }

    private static long toNanos(long millis, int nanos) {
        long sum = TimeUnit.MILLISECONDS.toNanos(millis) + nanos;
        return sum < 0 ? SimulatedThread.FOREVER : sum;
    }

    private static void requireNoInterrupt(String message) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException(message);
        }
    }
}
