package dev.heddle.harness.fuzz;

import dev.heddle.harness.world.ExecutionThreads;
import dev.heddle.harness.world.UncontrolledBehavior;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Detects a thread that hangs in one step: in a handler, or while the target opens.
 *
 * <p>It measures CPU time, so a busy machine causes no false alarm. Loading classes is progress, and a thread that a
 * debugger has stopped does not hang. See {@link ThreadSample} for threads that wait.
 */
public final class Watchdog {
    /** The step in which the target and its actor system are created. */
    public static final long OPENING = -1;

    /** The time after which a handler counts as hanging: 10 s, or the system property {@code heddle.hangAfter}. */
    public static final long LIMIT_NANOS =
            Durations.nanos(System.getProperty("heddle.hangAfter", "")).orElse(10_000_000_000L);

    /** The limit for opening, which starts an actor system and may read files. */
    public static final long OPENING_LIMIT_NANOS = 3 * LIMIT_NANOS;

    private final Thread first;
    private final LongSupplier steps;
    private final Function<Thread, ThreadSample> sampler;
    private Thread thread;
    private ThreadSample last;
    private long step;
    private long spentNanos;

    /**
     * Creates a watchdog.
     *
     * @param first the thread that the work begins in; an execution may go on in others
     * @param steps a number that changes with each step; 0 between steps, {@link #OPENING} while a target opens
     */
    public Watchdog(Thread first, LongSupplier steps) {
        this(first, steps, ThreadSample::of);
    }

    Watchdog(Thread first, LongSupplier steps, Function<Thread, ThreadSample> sampler) {
        this.first = first;
        this.steps = steps;
        this.sampler = sampler;
    }

    /** Returns a report if the current step has reached its limit, or null. Must be called several times a second. */
    public UncontrolledBehavior check() {
        long current = steps.getAsLong();
        Thread running = ExecutionThreads.runningFor(first);
        if (current != step || running != thread || current == 0) {
            step = current;
            thread = running;
            last = null;
            return null;
        }
        ThreadSample sample = sampler.apply(thread);
        spentNanos = last == null || sample.hasLoadedClassesSince(last)
                ? 0
                : spentNanos + sample.chanceNanosSince(last);
        last = sample;
        long limit = step == OPENING ? OPENING_LIMIT_NANOS : LIMIT_NANOS;
        return spentNanos < limit ? null : uncontrolled(limit / 1_000_000L);
    }

    private UncontrolledBehavior uncontrolled(long millis) {
        String time = millis % 1000 == 0 ? millis / 1000 + " s" : millis + " ms";
        Throwable where = new UncontrolledBehavior.HangingThread(thread);
        return step == OPENING
                ? new UncontrolledBehavior(
                        "the target has been starting for " + time,
                        "make the scenario's method and its constructors return: they loop, or wait"
                                + " for something that never happens",
                        where)
                : new UncontrolledBehavior(
                        "a handler has been running for " + time,
                        "make the handler return: it loops, or waits for something that cannot happen while it runs; if"
                                + " it only needs more time, start the JVM with -Dheddle.hangAfter=60s",
                        where);
    }
}
