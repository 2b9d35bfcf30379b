package dev.heddle.conformance.akka.semantics;

import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** Helpers for making threads race. */
final class Races {
    /** The maximum number of {@link #compute} steps, which take a few hundred microseconds in total. */
    private static final int MAX_STEPS = 200_000;

    private Races() {}

    /** Code that may throw a checked exception. */
    interface Work {
        void run() throws Exception;
    }

    /**
     * Computes for a short, random time. This makes a race likely without Heddle. It gives Heddle no hint, because
     * it neither waits nor touches shared memory.
     */
    static void compute() {
        long state = 1;
        for (int steps = ThreadLocalRandom.current().nextInt(MAX_STEPS); steps > 0; steps--) {
            state = state * 6364136223846793005L ^ state >>> 29;
        }
        if (state == 0) {
            throw new AssertionError("unreachable; this check keeps the compiler from removing the loop");
        }
    }

    /** Sleeps for a random time below a limit. */
    static void sleepUpTo(int millis) throws InterruptedException {
        Thread.sleep(ThreadLocalRandom.current().nextInt(millis));
    }

    static Runnable unchecked(Work work) {
        return () -> {
            try {
                work.run();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        };
    }

    static Thread start(Work work) {
        Thread thread = new Thread(unchecked(work));
        thread.start();
        return thread;
    }

    /** Runs two pieces of work in two new threads, and waits for both. */
    static void both(Work first, Work second) throws InterruptedException {
        for (Thread thread : List.of(start(first), start(second))) {
            thread.join();
        }
    }

    /** Runs the same work in two new threads, and waits for both. */
    static void twice(Work work) throws InterruptedException {
        both(work, work);
    }

    /** Returns "on time" if the given duration has elapsed since the start time, and "early" otherwise. */
    static String notBefore(long millis, long startNanos) {
        return System.nanoTime() - startNanos < TimeUnit.MILLISECONDS.toNanos(millis) ? "early" : "on time";
    }
}
