package dev.heddle.awkward;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Concurrent tests that use static state in different ways. Only the first user of a class runs its initializer. */
public class Initialized {
    private static final class Hits {
        static final Map<String, Integer> PAGES = new ConcurrentHashMap<>();

        static void add() {
            PAGES.merge("home", 1, Integer::sum);
        }
    }

    private static final class Copy {
        static final Map<String, Integer> OF_PAGES = Hits.PAGES;
    }

    private static final class Counter {
        final AtomicInteger visits = new AtomicInteger();
    }

    private static final class Registry {
        static final Counter COUNTER = new Counter();
    }

    private static void twice(Runnable action) throws InterruptedException {
        Thread other = new Thread(action);
        other.start();
        action.run();
        other.join();
    }

    @Test
    void callsAMethod() throws InterruptedException {
        twice(Hits::add);
    }

    @Test
    void callsAMethodAgain() throws InterruptedException {
        twice(Hits::add);
    }

    @Test
    void readsAField() throws InterruptedException {
        twice(() -> Hits.PAGES.remove("home"));
    }

    @Test
    void readsACopy() throws InterruptedException {
        twice(() -> Copy.OF_PAGES.remove("home"));
    }

    @Test
    void usesASingleton() throws InterruptedException {
        twice(() -> Registry.COUNTER.visits.incrementAndGet());
    }

    @Test
    void usesASingletonAgain() throws InterruptedException {
        twice(() -> Registry.COUNTER.visits.decrementAndGet());
    }

    @Test
    void usesNoState() throws InterruptedException {
        twice(Thread::yield);
    }
}
