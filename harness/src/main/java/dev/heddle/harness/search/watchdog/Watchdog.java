package dev.heddle.harness.search.watchdog;

import dev.heddle.harness.support.text.Durations;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.harness.world.thread.ExecutionThreads;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Detects work that makes no progress, such as a handler that does not return or a test that does not end.
 *
 * <p>It measures CPU time, so a busy machine causes no false alarms. Class loading counts as progress, and a thread
 * suspended by a debugger is not considered hung. See {@link ThreadSample} for waiting threads.
 */
public final class Watchdog {
    /** The progress value that is reported while the target and its actor system are being created. */
    public static final long OPENING = -1;

    /** The progress value that is reported while unrelated work runs. That time is not counted. */
    public static final long ELSEWHERE = -2;

    /** The system property that changes the limits. */
    public static final String PROPERTY = "heddle.hangAfter";

    /** The advice for work that needs more time. */
    public static final String RAISE_LIMIT =
            "add -D" + PROPERTY + "=60s to the JVM's options (HEDDLE_JAVA_OPTIONS for the heddle command)";

    private static final long DEFAULT_LIMIT_NANOS = 10_000_000_000L;

    /** The time limit for multi-step work, as a multiple of the limit for one handler. */
    private static final int MANY_STEPS = 3;

    /**
     * The limit for a step of a main method, as a multiple of the limit for one handler. A framework such as Spring
     * starts a whole application in one step.
     */
    private static final int MAIN_METHOD = 6;

    /** The amount of memory that the work must allocate before garbage collection time is charged to it. */
    private static final long FILLS_HEAP_BYTES = Runtime.getRuntime().maxMemory() / 4;

    private final Thread first;
    private final Progress progress;
    private final Function<Thread, ThreadSample> sampler;
    /** The latest sample of each thread that has run the work. */
    private final Map<Thread, ThreadSample> samples = new WeakHashMap<>();
    /** The thread that was running the work at the last sample. */
    private Thread thread;
    private long position;
    private long spentNanos;
    private long allocatedBytes;

    /**
     * A measure of the progress of some work.
     *
     * @param position a number that changes whenever the work advances, and is 0 while nothing runs
     * @param limit returns the limit for the work at a position
     * @param spansSteps true for multi-step work, such as a test. Only the CPU time of its own threads counts, as
     *     they constantly wait for each other.
     */
    public record Progress(LongSupplier position, LongFunction<Limit> limit, boolean spansSteps) {

        /**
         * @param steps a number that changes with each step; 0 between steps, {@link #OPENING} while a target is being
         *     opened
         */
        public static Progress ofSteps(LongSupplier steps) {
            Limit handler = Limit.ofStep("a handler has been running", "check the handler for an infinite loop or a"
                    + " call that blocks forever; if it is just slow, " + RAISE_LIMIT);
            Limit opening = new Limit(MANY_STEPS * Math.max(handler.nanos(), DEFAULT_LIMIT_NANOS),
                    "the target has been starting", "check the scenario method and its constructors for an infinite"
                            + " loop or a call that blocks forever");
            return new Progress(steps, step -> step == OPENING ? opening : handler, false);
        }
    }

    /**
     * A CPU time limit, and the message to report if it is exceeded.
     *
     * @param activity a clause to which the duration is appended, such as "a handler has been running"
     */
    public record Limit(long nanos, String activity, String remedy) {

        /** Returns the limit for one step. */
        public static Limit ofStep(String activity, String remedy) {
            return new Limit(stepLimitNanos(), activity, remedy);
        }

        /** Returns the limit for longer work, such as a whole test. */
        public static Limit ofManySteps(String activity, String remedy) {
            return ofStep(activity, remedy).times(MANY_STEPS);
        }

        /** Returns this limit multiplied by a factor. */
        public Limit times(double factor) {
            return new Limit((long) (factor * nanos), activity, remedy);
        }

        private UncontrolledBehavior exceededBy(Thread thread) {
            long millis = nanos / 1_000_000L;
            return UncontrolledBehavior.overLimit(
                    activity + " for " + (millis % 1000 == 0 ? millis / 1000 + " s" : millis + " ms"), remedy,
                    new UncontrolledBehavior.HangingThread(thread));
        }
    }

    /** Creates a watchdog for individual steps; see {@link Progress#ofSteps}. */
    public Watchdog(Thread first, LongSupplier steps) {
        this(first, Progress.ofSteps(steps), ThreadSample::of);
    }

    /** @param first the thread that the work starts on; an execution may continue on other threads */
    Watchdog(Thread first, Progress progress, Function<Thread, ThreadSample> sampler) {
        this.first = first;
        this.progress = progress;
        this.sampler = sampler;
        thread = first;
    }

    /** Returns the CPU time that one step may take: 10 s, or the value of the system property {@link #PROPERTY}. */
    public static long stepLimitNanos() {
        String given = System.getProperty(PROPERTY, "");
        return given.isEmpty() ? DEFAULT_LIMIT_NANOS : Durations.nanos(given).orElseThrow(
                () -> HookError.wrong(PROPERTY, "must be a positive duration, was '" + given + "'; " + Durations.FORM));
    }

    /** Waits for another worker or process, without charging the time to the calling thread. */
    public static <T> T excusing(Supplier<T> wait) {
        boolean outermost = ThreadSample.EXCUSED.add(Thread.currentThread().threadId());
        try {
            return wait.get();
        } finally {
            if (outermost) {
                ThreadSample.EXCUSED.remove(Thread.currentThread().threadId());
            }
        }
    }

    /** Returns a report if the work has reached its limit, or null. Must be called several times a second. */
    public @Nullable UncontrolledBehavior check() {
        long current = progress.position().getAsLong();
        if (current == ELSEWHERE) {
            // Take a fresh sample, so that this time is not charged to later work on the same real thread.
            samples.computeIfPresent(ExecutionThreads.runningFor(first), (running, last) -> sampler.apply(running));
            return null;
        } else if (current != position || current == 0) {
            position = current;
            samples.clear();
            spentNanos = 0;
            allocatedBytes = 0;
            return null;
        }
        Thread running = ExecutionThreads.runningFor(first);
        ThreadSample sample = sampler.apply(running);
        ThreadSample last = samples.put(running, sample);
        if (last == null) {
            spentNanos += samples.size() == 1 ? 0 : Math.min(sample.cpuNanos(), ThreadSample.LONGEST_GAP_NANOS);
        } else if (!sample.hasLoadedClassesSince(last)) {
            count(sample, last, running == thread && !progress.spansSteps());
        } else if (!progress.spansSteps()) {
            spentNanos = 0;
        }
        thread = running;
        Limit limit = limit();
        if (spentNanos < limit.nanos()) {
            return null;
        }
        boolean blocked = !progress.spansSteps() && thread.getState() == Thread.State.BLOCKED;
        return blocked ? blockedOnRealLock() : limit.exceededBy(thread);
    }

    private Limit limit() {
        Limit usual = progress.limit().apply(position);
        // A stack trace is expensive, so it is taken only when it matters.
        if (spentNanos < usual.nanos() || progress.spansSteps()) {
            return usual;
        }
        return callsMainMethod(thread) ? usual.times(MAIN_METHOD) : usual;
    }

    /** Returns true if a thread is inside a main method other than that of this JVM, which is the last frame. */
    private static boolean callsMainMethod(Thread thread) {
        StackTraceElement[] stack = thread.getStackTrace();
        for (int i = 0; i < stack.length - 1; i++) {
            if (stack[i].getMethodName().equals("main")) {
                return true;
            }
        }
        return false;
    }

    /**
     * Reports a thread blocked on a lock that Heddle does not simulate. A simulated lock would have suspended the
     * thread first.
     */
    private UncontrolledBehavior blockedOnRealLock() {
        return new UncontrolledBehavior(
                "a thread is blocked on an unsimulated JDK lock held by a waiting thread",
                "guard the shared object, such as a Vector or a Hashtable, with a separate lock",
                new UncontrolledBehavior.HangingThread(thread));
    }

    private void count(ThreadSample sample, ThreadSample last, boolean withWaiting) {
        allocatedBytes += sample.heap().allocatedBytes() - last.heap().allocatedBytes();
        spentNanos += withWaiting ? sample.chanceNanosSince(last) : Math.max(0, sample.cpuNanos() - last.cpuNanos());
        if (allocatedBytes > FILLS_HEAP_BYTES && sample.heap().allocatedBytes() != last.heap().allocatedBytes()) {
            // Garbage collectors report wall-clock time, which grows with machine load.
            spentNanos += Math.min(sample.heap().collectorNanos() - last.heap().collectorNanos(),
                    sample.processCpuNanos() - last.processCpuNanos());
        }
    }
}
