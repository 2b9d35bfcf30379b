package dev.heddle.jvm.memory;

import dev.heddle.harness.invariant.DataRace;
import dev.heddle.jvm.race.Access;
import dev.heddle.jvm.race.RaceReports;
import dev.heddle.jvm.race.UnsafeObjects;
import dev.heddle.jvm.stack.Frames;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.ThreadRuntime;
import dev.heddle.jvm.thread.Unsimulated;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The data race detector.
 *
 * <p>A race needs a witness: one thread is preempted just before its access, while another reaches a conflicting
 * access. No synchronization can order these two accesses, so this class need not know how a library synchronizes (Sen,
 * PLDI 2008).
 */
final class RaceDetector {
    private final ThreadRuntime runtime;
    private final UnsafeObjects unsafe;
    private final RaceReports races;
    /** The races found in this execution. Used to report each race only once. */
    private final Set<List<Object>> reported = new HashSet<>();

    RaceDetector(ThreadRuntime runtime, UnsafeObjects unsafe, RaceReports races) {
        this.runtime = runtime;
        this.unsafe = unsafe;
        this.races = races;
    }

    void reset() {
        reported.clear();
    }

    /** Reports a race with each preempted thread that is about to make a conflicting access. */
    void lookForWitness(SimulatedThread thread, Access access, String location) {
        for (int i = 0; i < runtime.suspended().size(); i++) {
            SimulatedThread other = runtime.suspended().get(i);
            Access waiting = other.nextAccess();
            if (waiting == null || waiting.target() != access.target() || other.process() != thread.process()) {
                continue;
            }
            if (!areUnlocked(waiting, access) || !conflict(thread, waiting, access)) {
                continue;
            }
            if (other.nextAccess() != waiting) {
                // The comparison has called the application's code, which waited, so the other thread has moved on.
                continue;
            }
            boolean isNew = reported.add(List.of(other.preemptedAtStep(), location, access.action()));
            if (isNew) {
                Unsimulated.run(() -> reportRace(other, waiting, thread, access));
            }
        }
    }

    private void reportRace(SimulatedThread preempted, Access waiting, SimulatedThread running, Access access) {
        DataRace.Memory memory = memory(access);
        boolean isHarmful = waiting.isHarmful() && access.isHarmful();
        List<DataRace.Side> sides =
                List.of(side(preempted, waiting.action()), side(running, access.action()));
        races.report(new DataRace(running.process().node().name(), memory, isHarmful, sides));
    }

    private DataRace.Memory memory(Access access) {
        Optional<String> origin = unsafe.origin(access.target());
        return new DataRace.Memory(access.subject() + origin.map(" (created at %s)"::formatted).orElse(""),
                access instanceof Access.OfField field ? field.shortName() : origin.orElse(""));
    }

    /** Returns false if a synchronized wrapper's lock makes two accesses mutually exclusive. */
    private boolean areUnlocked(Access one, Access other) {
        List<Object> locks = Stream.of(unsafe.lockOf(one), unsafe.lockOf(other)).filter(Objects::nonNull).toList();
        return locks.size() < 2
                && locks.stream().noneMatch(lock -> Thread.holdsLock(lock) || runtime.holderOf(lock) != null);
    }

    /** Compares two accesses on the running thread, so that their keys get their hashes from its process. */
    private boolean conflict(SimulatedThread thread, Access one, Access other) {
        Runnable end = thread.withoutPreemption();
        try {
            return one.conflictsWith(other);
        } catch (RuntimeException | LinkageError unreadable) {
            return false;
        } finally {
            end.run();
        }
    }

    /** Reports a race without a witness, because the object must only be used by another thread. */
    void reportForeignUse(SimulatedThread thread, String subject, String action) {
        DataRace.Side side = side(thread, action);
        if (!side.stack().isEmpty()) {
            String node = thread.process().node().name();
            races.report(new DataRace(node, new DataRace.Memory(subject, ""), true, List.of(side)));
        }
    }

    /** Describes the access of a running or suspended thread, as one side of a data race. */
    private static DataRace.Side side(SimulatedThread thread, String action) {
        List<StackTraceElement> stack = Frames.own(thread.realThread().getStackTrace()).toList();
        return new DataRace.Side(thread.owner().name(), action, contextOf(thread), stack);
    }

    private static DataRace.Side.Context contextOf(SimulatedThread thread) {
        if (Frames.isInHandler(thread.realThread())) {
            return DataRace.Side.Context.HANDLER;
        }
        return thread.pool() == null ? DataRace.Side.Context.OTHER : DataRace.Side.Context.TASK;
    }
}
