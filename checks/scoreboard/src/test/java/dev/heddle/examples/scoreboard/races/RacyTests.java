package dev.heddle.examples.scoreboard.races;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A test with a race, and its fixed variant. The subclasses' names keep them out of the ordinary build. */
abstract class RacyTests {
    @Test
    void racy() throws Exception {
        check(false);
    }

    @Test
    void fixed() throws Exception {
        check(true);
    }

    abstract void check(boolean fixed) throws Exception;

    /** Runs each job on its own thread, and waits for all of them. */
    static void together(Runnable... jobs) throws InterruptedException {
        List<Thread> threads = Stream.of(jobs).map(Thread::new).toList();
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join();
        }
    }
}
