package dev.heddle.awkward.threads;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

/** A test that expects its threads to run in the order in which it has started them. */
class LateThread {
    @Test
    void expectsTheOrderOfStarts() throws Exception {
        // The threads run only code of the JDK before the race is decided, so no preemption can decide it.
        FutureTask<String> winner = new FutureTask<>(() -> {
            // Later steps change places too, but only as an effect of the race.
            Thread.yield();
            return Thread.currentThread().getName();
        });
        List<Thread> threads = List.of(new Thread(winner, "first"), new Thread(winner, "second"));
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join();
        }
        assertEquals("first", winner.get());
    }
}
