package dev.heddle.jvm.machine;

import dev.heddle.jvm.concurrent.ThreadCalls;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.SimulatedThread;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/** The clock interceptions. They return simulated time within a simulation. */
public final class ClockCalls {
    private ClockCalls() {}

    @Intercept.Call(value = "java.lang.System.nanoTime", by = Intercept.Callers.CODE_UNDER_TEST)
    public static long polledNanoTime() {
        poll();
        return nanoTime();
    }

    /**
     * Reads the clock without counting a poll for {@code Spinning}. The JDK performs some of its clock reads only until
     * its caches are filled, so counting them would make executions differ.
     */
    @Intercept.Call(value = "java.lang.System.nanoTime", by = Intercept.Callers.JDK)
    public static long nanoTime() {
        Carrier carrier = Carrier.current();
        if (carrier == null) {
            return System.nanoTime();
        }
        carrier.dependsOnProcess();
        SimulatedProcess process = SimulatedProcess.of(carrier);
        return ThreadCalls.runsNode() ? process.monotonicNanos() : process.machine().monotonicNanos();
    }

    @Intercept.Call("java.lang.System.currentTimeMillis")
    public static long currentTimeMillis() {
        poll();
        Carrier carrier = Carrier.current();
        return carrier == null ? System.currentTimeMillis() : TimeUnit.NANOSECONDS.toMillis(wallNanos(carrier));
    }

    /** Returns the simulated time. All {@code java.time} classes read the system clock through this method. */
    @Intercept.Body("java.time.Clock.currentInstant")
    public static Instant currentInstant() {
        poll();
        return Instant.ofEpochSecond(0, wallNanos(Carrier.current()));
    }

    private static long wallNanos(Carrier carrier) {
        carrier.dependsOnProcess();
        return SimulatedProcess.of(carrier).machine().wallNanos();
    }

    private static void poll() {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null) {
            thread.readsClock();
        }
    }
}
