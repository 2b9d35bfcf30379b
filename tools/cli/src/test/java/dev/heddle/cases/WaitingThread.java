package dev.heddle.cases;

import dev.heddle.api.Scenario;
import java.util.concurrent.locks.ReentrantLock;

/** A thread that sleeps with a thread-local value, at times while it holds a lock. */
public final class WaitingThread {
    private WaitingThread() {}

    public static Scenario scenario() {
        ThreadLocal<String> user = new ThreadLocal<>();
        ReentrantLock lock = new ReentrantLock();
        Object monitor = new Object();
        return Scenario.processes(1, () -> {
            user.set("ann");
            for (int turn = 0; turn < 10; turn++) {
                Thread.sleep(10);
                synchronized (monitor) {
                    Thread.sleep(10);
                }
                lock.lock();
                try {
                    Thread.sleep(10);
                } finally {
                    lock.unlock();
                }
                if (!"ann".equals(user.get())) {
                    throw new IllegalStateException("a property has changed the thread's variable");
                }
            }
        }).always("sees-no-variable", state -> {
            boolean isHidden = !"ann".equals(user.get());
            user.set("the property");
            return isHidden;
        }).always("holds-no-lock", state -> !lock.isHeldByCurrentThread() && !Thread.holdsLock(monitor));
    }
}
