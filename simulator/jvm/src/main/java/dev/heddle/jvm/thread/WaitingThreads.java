package dev.heddle.jvm.thread;

import dev.heddle.jvm.net.WaitQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** The simulated threads that wait for a condition, such as data in a socket. */
public final class WaitingThreads implements WaitQueue {

    private final List<SimulatedThread> threads = new ArrayList<>();

    @Override
    public boolean await(BooleanSupplier condition, long nanos) {
        SimulatedThread thread = SimulatedThread.current();
        if (nanos == 0 && !condition.getAsBoolean()) {
            thread.spinning.countEmptySelect();
        }
        long start = thread.process.clockNanos();
        while (!condition.getAsBoolean()) {
            long left = nanos == FOREVER ? FOREVER : nanos - (thread.process.clockNanos() - start);
            if (left <= 0 || Thread.currentThread().isInterrupted()) {
                return false;
            }
            thread.idleTurns.recordClockRead();
            threads.add(thread);
            try {
                thread.await(SimulatedThread.State.PARKED, left);
            } finally {
                threads.remove(thread);
            }
        }
        return true;
    }

    @Override
    public boolean isCallerVirtual() {
        return ThreadView.isVirtual(Thread.currentThread());
    }

    @Override
    public void signal() {
        for (SimulatedThread thread : threads) {
            if (thread.state == SimulatedThread.State.PARKED && thread.process.isAlive()) {
                thread.wake();
            }
        }
    }
}
