package dev.heddle.cases;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

/** Flaky tests as they were when their schedules were saved, after harmless edits, and after their fixes. */
public final class EditedFlakes {
    private EditedFlakes() {}

    private static Thread start(Runnable job) {
        Thread thread = new Thread(job);
        thread.start();
        return thread;
    }

    /** The tests whose schedules are saved. */
    static class Before {
        private volatile int sum;
        private volatile boolean stopping;

        @Test
        void losesAnUpdate() throws InterruptedException {
            for (Thread thread : List.of(start(this::add), start(this::add))) {
                thread.join();
            }
            assertEquals(2, sum);
        }

        private void add() {
            int seen = sum;
            sum = seen + 1;
        }

        @Test
        void sleepsTooBriefly() throws InterruptedException {
            List<String> sent = new CopyOnWriteArrayList<>();
            start(() -> sent.add("mail"));
            Thread.sleep(3);
            assertEquals(List.of("mail"), sent);
        }

        @Test
        void missesItsSignal() throws InterruptedException {
            start(() -> {
                while (!stopping) {
                    synchronized (this) {
                        await(this);
                    }
                }
            });
            Thread.sleep(1);
            synchronized (this) {
                stopping = true;
                notifyAll();
            }
        }
    }

    /** The same bugs, with other lines, other private names, log lines, and one more thread that stays idle. */
    static class After {
        private static final Logger LOG = Logger.getLogger("edited");

        private final AtomicBoolean isWarm = new AtomicBoolean();
        private volatile int total;
        private volatile boolean isStopping;

        boolean isFixed() {
            return false;
        }

        private void startIdleThread() {
            start(() -> {
                isWarm.set(true);
                try {
                    new CountDownLatch(1).await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
        }

        @Test
        void losesAnUpdate() throws InterruptedException {
            startIdleThread();
            for (Thread thread : List.of(start(this::increment), start(this::increment))) {
                thread.join();
            }
            check(total);
        }

        void check(int count) throws InterruptedException {
            assertEquals(2, count);
        }

        private void increment() {
            synchronized (isFixed() ? this : new Object()) {
                int seen = total;
                LOG.fine("counting");
                total = seen + 1;
            }
        }

        @Test
        void sleepsTooBriefly() throws InterruptedException {
            startIdleThread();
            List<String> sent = new CopyOnWriteArrayList<>();
            Thread sender = start(() -> sent.add("mail"));
            LOG.fine("waiting");
            Thread.sleep(3);
            if (isFixed()) {
                sender.join();
            }
            assertEquals(List.of("mail"), sent);
        }

        @Test
        void missesItsSignal() throws InterruptedException {
            startIdleThread();
            start(() -> {
                while (!isStopping) {
                    synchronized (this) {
                        if (!isFixed() || !isStopping) {
                            pause();
                        }
                    }
                }
            });
            Thread.sleep(1);
            synchronized (this) {
                isStopping = true;
                notifyAll();
            }
        }

        @SuppressWarnings("WaitNotInLoop") // Its caller has the loop.
        private void pause() {
            try {
                wait();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** The lost update of {@link After}, which is now noticed on another thread. */
    static final class Reported extends After {
        @Override
        void check(int count) throws InterruptedException {
            start(() -> assertEquals(2, count)).join();
        }
    }

    /** The edited tests without their bugs. */
    static final class Fixed extends After {
        @Override
        boolean isFixed() {
            return true;
        }
    }

    /** An update that gives up after five conflicts, in threads that come after two others. */
    static final class LateThreads {
        private static final Logger LOG = Logger.getLogger("edited");

        private final AtomicInteger stock = new AtomicInteger();

        @Test
        void givesUp() throws InterruptedException {
            start(() -> new AtomicInteger().incrementAndGet());
            start(() -> new AtomicInteger().incrementAndGet());
            for (Thread thread : List.of(start(this::restock), start(this::count))) {
                thread.join();
            }
            assertEquals(120, stock.get());
        }

        private void restock() {
            for (int attempt = 0; attempt < 5; attempt++) {
                int seen = stock.get();
                LOG.fine("restocking");
                if (stock.compareAndSet(seen, seen + 100)) {
                    return;
                }
            }
        }

        private void count() {
            for (int i = 0; i < 20; i++) {
                stock.incrementAndGet();
            }
        }
    }

    @SuppressWarnings("WaitNotInLoop") // Its caller has the loop.
    private static void await(Object monitor) {
        try {
            monitor.wait();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
