package dev.heddle.conformance.akka.semantics;

import static dev.heddle.conformance.akka.semantics.Races.start;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.heddle.conformance.Allows;
import dev.heddle.conformance.akka.Events;
import dev.heddle.conformance.akka.Host;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Threads that wake up all the time, and mostly have nothing to do. */
final class IdleLoops {
    private static final int TICKS = 300;
    private static final long TICK_NANOS = MILLISECONDS.toNanos(1);
    /** A loop that lost its turns would take ten times as long. A busy machine needs some room too. */
    private static final int TOLERATED_FACTOR = 3;

    private IdleLoops() {}

    private static String timing(long startNanos) {
        long nanos = System.nanoTime() - startNanos;
        if (nanos < TICKS * TICK_NANOS) {
            return "early";
        }
        return nanos < TOLERATED_FACTOR * TICKS * TICK_NANOS ? "in time" : "late";
    }

    /** Each tick has a deadline, as in Netty's {@code HashedWheelTimer}. */
    @Allows("in time")
    static Object wheelWithDeadlines(Host host) throws Exception {
        Events events = new Events();
        long startNanos = System.nanoTime();
        start(() -> {
            for (int tick = 1; tick <= TICKS; tick++) {
                while (System.nanoTime() - startNanos < tick * TICK_NANOS) {
                    Thread.sleep(1);
                }
            }
            events.add(timing(startNanos));
        });
        return events.next();
    }

    /** Another thread sets the timer while the wheel is turning, relative to the wheel's count. */
    @Allows("in time")
    static Object wheelThatCounts(Host host) throws Exception {
        Events events = new Events();
        AtomicLong tick = new AtomicLong();
        AtomicLong dueTick = new AtomicLong(Long.MAX_VALUE);
        start(() -> {
            while (tick.incrementAndGet() <= dueTick.get()) {
                Thread.sleep(1);
            }
            events.add("fired");
        });
        Thread.sleep(155);
        long startNanos = System.nanoTime();
        dueTick.set(tick.get() + TICKS);
        events.next();
        return timing(startNanos);
    }

    /** A timed poll reads the clock, but does not make up for a late turn. */
    @Allows("in time")
    static Object pollThatCounts(Host host) throws Exception {
        Events events = new Events();
        BlockingQueue<String> queue = new LinkedBlockingQueue<>();
        long startNanos = System.nanoTime();
        start(() -> {
            for (int tick = 1; tick <= TICKS; tick++) {
                queue.poll(1, MILLISECONDS);
            }
            events.add(timing(startNanos));
        });
        return events.next();
    }

    @Allows("in time")
    static Object agentThatBacksOff(Host host) throws Exception {
        Events events = new Events();
        AtomicBoolean hasWork = new AtomicBoolean();
        long startNanos = System.nanoTime();
        start(() -> {
            for (long nanos = 1_000; !hasWork.get(); nanos = Math.min(2 * nanos, TICK_NANOS)) {
                LockSupport.parkNanos(nanos);
            }
            events.add(timing(startNanos));
        });
        Thread.sleep(TICKS);
        hasWork.set(true);
        return events.next();
    }
}
