package dev.heddle.jvm.thread;

import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.thread.TestNode;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.LongSupplier;

/**
 * The boundary between the running test's work and the work that earlier tests left behind, which does not count
 * towards the test's limits. A thread is left over until the running test wakes it. A message, timer or task is left
 * over if an earlier test or other leftover work created it.
 */
public final class LeftoverWork {
    /** The number of events after which the waits of endless work double, so that a long test needs fewer steps. */
    private static final int EVENTS_PER_DOUBLING = 250_000;
    /** Limits these waits to about a millisecond. */
    private static final int MAX_DOUBLINGS = 10;

    private LongSupplier nextSerial = () -> 0;
    /** The serial number of the running test's first event. */
    private long firstSerial;
    /** For each test that has ended, the serial number of the first event after it. */
    private final List<Long> endSerials = new ArrayList<>();
    private long stepSerial;
    /** The number of leftover events created during the running test. */
    private long events;
    private Membership lastRunning = new Membership();
    /** True if the work that ran last is left over. */
    private volatile boolean isLeftoverRunning;

    /** The association between a thread and the test that it works for. */
    public final class Membership {
        /** The serial number of the event with which a test last started or woke the thread. */
        private long serial;
        /** The serial number of the event that a pool's worker handles. */
        private long taskSerial = stepSerial;

        /** The number of tests before the one that submitted a worker's task, or -1 if that is unknown. */
        private int taskPosition = -1;

        private Membership() {}

        public boolean isLeftover() {
            return serial < firstSerial;
        }

        /** Records that the running thread starts or wakes this one. */
        public void inherit() {
            if (!isLeftoverRunning) {
                serial = Math.max(serial, nextSerial.getAsLong());
            }
        }

        /** Assigns a worker to the test that the running work belongs to. */
        public void reassign() {
            serial = 0;
            taskSerial = stepSerial;
            taskPosition = -1;
            inherit();
        }

        /** Records that this thread is the running one. */
        public void run() {
            lastRunning = this;
            // The check avoids a volatile write in most steps.
            if (isLeftoverRunning != isLeftover()) {
                isLeftoverRunning = isLeftover();
            }
        }
    }

    /** @param serials returns the serial number that the next message, timer or task will get */
    public void numberEventsBy(LongSupplier serials) {
        nextSerial = serials;
    }

    /** Assigns the running thread to all tests. */
    public void beginTests() {
        lastRunning.serial = Long.MAX_VALUE;
    }

    /** Records that a step begins with the given message, timer or task. */
    public void beginStep(Pending pending) {
        stepSerial = pending.serial();
        isLeftoverRunning = pending.isLeftover() || pending.serial() < firstSerial;
    }

    /** Records that the running work creates a message, timer or task. */
    public void created(Pending pending) {
        if (isLeftoverRunning) {
            pending.markLeftover(waitMicros(events));
            events++;
        }
    }

    /**
     * Returns the wait of the leftover event with the given number. A test may be waiting for this work, for example
     * if a shared actor's timer picked it up, so the work gets as many steps at full speed as the test itself.
     */
    static int waitMicros(long event) {
        long excessEvents = Math.max(0, event - TestNode.MAX_STEPS);
        long doublings = Math.min(MAX_DOUBLINGS, excessEvents / EVENTS_PER_DOUBLING);
        return 1 << doublings;
    }

    /** Returns the membership of a thread that the running thread starts. */
    public Membership newMembership() {
        Membership membership = new Membership();
        membership.inherit();
        return membership;
    }

    /** Marks all threads as leftovers, except the running thread, which belongs to the test framework. */
    public void endTest() {
        firstSerial = nextSerial.getAsLong();
        endSerials.add(firstSerial);
        events = 0;
        isLeftoverRunning = false;
        lastRunning.inherit();
    }

    /** Records the number of tests before the one that submitted a worker's task. */
    public void assign(SimulatedThread worker, int position) {
        worker.membership.taskPosition = position;
    }

    /** Returns the position that was {@linkplain #assign assigned} for a thread's current task. */
    public OptionalInt positionOfTask(SimulatedThread thread) {
        int position = thread.membership.taskPosition;
        return position < 0 ? OptionalInt.empty() : OptionalInt.of(position);
    }

    /** Returns the number of tests before the one that last started or woke a thread, or queued its work. */
    public int positionOf(SimulatedThread thread) {
        long serial = Math.max(thread.membership.serial, thread.membership.taskSerial);
        return (int) endSerials.stream().filter(end -> end <= serial).count();
    }

    /** Returns true if the work that ran last is left over. Any thread may call this method. */
    public boolean isRunning() {
        return isLeftoverRunning;
    }
}
