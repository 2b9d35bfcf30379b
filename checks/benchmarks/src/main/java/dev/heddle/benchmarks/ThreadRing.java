package dev.heddle.benchmarks;

import dev.heddle.api.Scenario;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;

/**
 * A scenario in which threads pass a token around a ring, 10,000 times in each execution. Each thread checks after
 * each wait that it still has its identity, its monitor and its thread-local value.
 */
final class ThreadRing {
    private static final int THREADS = 4;
    private static final int ROUNDS = 2_500;

    private static volatile boolean isConfused;

    Scenario scenario() {
        return Scenario.processes(1, ThreadRing::runRing).always("threads-keep-their-identity", _ -> !isConfused);
    }

    private static void runRing() throws InterruptedException {
        List<Semaphore> tokens = Stream.generate(() -> new Semaphore(0)).limit(THREADS).toList();
        for (int i = 0; i < THREADS; i++) {
            new Member(tokens.get(i), tokens.get((i + 1) % THREADS)).start();
        }
        tokens.getFirst().release();
        // A process that ends would be restarted.
        Thread.sleep(Long.MAX_VALUE);
    }

    private static final class Member extends Thread {
        private static final ThreadLocal<Member> OWN = new ThreadLocal<>();

        private final Object monitor = new Object();
        private final Semaphore token;
        private final Semaphore next;

        Member(Semaphore token, Semaphore next) {
            this.token = token;
            this.next = next;
        }

        @Override
        public void run() {
            OWN.set(this);
            for (int round = 0; round < ROUNDS; round++) {
                synchronized (monitor) {
                    token.acquireUninterruptibly();
                    if (currentThread() != this || !holdsLock(monitor) || OWN.get() != this) {
                        isConfused = true;
                    }
                }
                next.release();
            }
        }
    }
}
