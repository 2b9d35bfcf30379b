package dev.heddle.cases.verdict;

import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import dev.heddle.api.Scenario;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/** A correct store whose writes wait while they hold locks, and properties that take the same locks. */
final class LockedStore {
    Scenario scenario() {
        var store = node("store", n -> new Store());
        return Scenario.of(store).clientsSend(store, rng -> "write").maxCommands(5)
                .always("monitor", s -> s.of(store).sizeByMonitor() >= 0)
                .always("lock", s -> s.of(store).sizeByLock() >= 0);
    }

    private static final class Store extends AbstractActor {
        private final Lock lock = new ReentrantLock();
        private int size;

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(command -> CompletableFuture.runAsync(this::write)).build();
        }

        private synchronized void write() {
            lock.lock();
            LockSupport.parkNanos(3_000_000);
            size++;
            lock.unlock();
        }

        synchronized int sizeByMonitor() {
            return size;
        }

        int sizeByLock() {
            lock.lock();
            try {
                return size;
            } finally {
                lock.unlock();
            }
        }
    }
}
