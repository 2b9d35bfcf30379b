package dev.heddle.harness.suite;

import dev.heddle.harness.delivery.Pending;
import java.util.function.LongSupplier;

/**
 * The boundary between the running test's threads and those that earlier tests left behind. A thread is left over until
 * a thread of the running test wakes it. Its work does not count towards the test's limits.
 */
public final class LeftoverThreads {
    private LongSupplier nextSerial = () -> 0;
    /** The serial number of the running test's first event. */
    private long firstSerial;
    private Membership last = new Membership();
    private volatile boolean running;

    /** The association between a thread and the test that it works for. */
    public final class Membership {
        /** The serial number of the event with which a test last started or woke the thread. */
        private long serial;

        private Membership() {}

        public boolean isLeftover() {
            return serial < firstSerial;
        }

        /** Records that the running thread starts or wakes this one. */
        public void inherit() {
            if (!running) {
                serial = Math.max(serial, nextSerial.getAsLong());
            }
        }

        /** Assigns the thread to the test that created a task, or to all tests if the task is null. */
        public void handle(Pending task) {
            serial = task == null ? Long.MAX_VALUE : task.serial();
        }

        /** Records that this thread is the running one. */
        public void run() {
            last = this;
            if (running != isLeftover()) {
                running = isLeftover();
            }
        }
    }

    /** @param serials returns the serial number that the next message, timer or task will get */
    public void numberEventsBy(LongSupplier serials) {
        nextSerial = serials;
    }

    /** Returns the membership of a thread that the running thread starts. */
    public Membership newMembership() {
        Membership membership = new Membership();
        membership.inherit();
        return membership;
    }

    /** Marks all threads as leftovers, except the running thread, which belongs to the test framework. */
    void endTest() {
        firstSerial = nextSerial.getAsLong();
        running = false;
        last.inherit();
    }

    /** Returns true if the thread that ran last was left over from an earlier test. Any thread may call this method. */
    public boolean isRunning() {
        return running;
    }
}
