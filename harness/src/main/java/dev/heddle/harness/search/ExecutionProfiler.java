package dev.heddle.harness.search;

import dev.heddle.harness.search.watchdog.ThreadSample;
import dev.heddle.harness.search.watchdog.WallClock;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.thread.ExecutionThreads;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A sampling profiler that reports where the first slow execution of a run spent its time. The report depends on real
 * time, so it must not become part of a result. Thread-safe.
 */
public final class ExecutionProfiler {
    /** The age at which an execution is first sampled, because taking a stack trace pauses all workers. */
    private static final long UNSAMPLED_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** The sampled time that makes an execution slow. */
    private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(20);
    /** The age after which the report no longer waits for the execution to end. */
    private static final long OVERDUE_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final Consumer<String> notes;
    private final LongSupplier clock;
    private final Set<ProfiledExecution> running = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean reported = new AtomicBoolean();

    /** @param notes receives at most one line */
    public ExecutionProfiler(Consumer<String> notes) {
        this(notes, WallClock::nanos);
    }

    ExecutionProfiler(Consumer<String> notes, LongSupplier clock) {
        this.notes = notes;
        this.clock = clock;
    }

    /** Returns a profiler that discards its report. */
    public static ExecutionProfiler silent() {
        return new ExecutionProfiler(note -> {});
    }

    /** Runs an execution of the given world on the calling thread, and returns its result. */
    public <T> T profile(World world, Supplier<T> execution) {
        ProfiledExecution profiled = new ProfiledExecution(world.threads(), world.port());
        running.add(profiled);
        try {
            return execution.get();
        } finally {
            running.remove(profiled);
            profiled.reportIfSlow("an execution took");
        }
    }

    /** Samples all running executions. Must be called several times a second. */
    public void sample() {
        if (!reported.get()) {
            running.forEach(ProfiledExecution::sample);
        }
    }

    private final class ProfiledExecution {
        private final ExecutionThreads executionThreads;
        private final Port port;
        private final Thread first = Thread.currentThread();
        private final StackSamples samples = new StackSamples();
        private final long startNanos = clock.getAsLong();
        private long lastNanos = startNanos;
        private long sampledNanos;

        ProfiledExecution(ExecutionThreads executionThreads, Port port) {
            this.executionThreads = executionThreads;
            this.port = port;
        }

        synchronized void sample() {
            long gapNanos = clock.getAsLong() - lastNanos;
            lastNanos += gapNanos;
            if (lastNanos - startNanos < UNSAMPLED_NANOS || executionThreads.isAborted()) {
                return;
            }
            // These reads race with the execution, so an occasional sample is attributed to the wrong owner.
            Endpoint owner = port.running();
            List<StackTraceElement> stack = List.of(ExecutionThreads.runningFor(first).getStackTrace());
            // Classes are loaded only once, so they do not slow down the rest of the search.
            if (stack.stream().noneMatch(ThreadSample::loadsClass)) {
                samples.add(owner == null ? "the properties and Heddle" : owner.name(), stack);
                sampledNanos += Math.min(gapNanos, ThreadSample.LONGEST_GAP_NANOS);
            }
            if (lastNanos - startNanos >= OVERDUE_NANOS) {
                reportIfSlow("an execution has been running for");
            }
        }

        synchronized void reportIfSlow(String activity) {
            if (sampledNanos >= SLOW_NANOS && reported.compareAndSet(false, true)) {
                notes.accept(activity + " " + TimeUnit.NANOSECONDS.toSeconds(lastNanos - startNanos) + " s; "
                        + samples.describeHotSpot());
            }
        }
    }
}
