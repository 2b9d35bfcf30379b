package dev.heddle.jvm;

import dev.heddle.harness.world.Node;
import dev.heddle.jvm.rewriting.Intercept;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/** The clocks. They show virtual time in a simulation. */
public final class ClockCalls {
    private ClockCalls() {}

    @Intercept.Call("java.lang.System.nanoTime")
    public static long nanoTime() {
        Carrier carrier = Carrier.current();
        if (carrier == null) {
            return System.nanoTime();
        }
        long wall = wallNanos(carrier);
        Node node = carrier.running == null ? null : carrier.running.process.node();
        return node == null ? wall : node.monotonicNanos(carrier.jvm.port.nowNanos());
    }

    @Intercept.Call("java.lang.System.currentTimeMillis")
    public static long currentTimeMillis() {
        Carrier carrier = Carrier.current();
        return carrier == null ? System.currentTimeMillis() : TimeUnit.NANOSECONDS.toMillis(wallNanos(carrier));
    }

    /** Returns the virtual time. All classes of {@code java.time} read the system clock through this method. */
    @Intercept.Body("java.time.Clock.currentInstant")
    public static Instant currentInstant() {
        return Instant.ofEpochSecond(0, wallNanos(Carrier.current()));
    }

    private static long wallNanos(Carrier carrier) {
        carrier.dependsOnProcess();
        if (carrier.running != null) {
            carrier.running.spinning.readsClock();
        }
        return carrier.process().wallNanos();
    }
}
