package dev.heddle.jvm.thread;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.harness.world.load.Backlogs;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import dev.heddle.harness.world.thread.TestNode;
import dev.heddle.jvm.stack.Frames;
import java.util.List;

/** The notes for explanations about threads that wait, and about the threads that wake them. */
public final class WaitNotes {
    private WaitNotes() {}

    /** Records for explanations that the calling thread begins to wait. */
    static void noteWait(SimulatedThread thread) {
        StepNotes notes = thread.process.runtime.port.log().notes();
        if (!notes.areWanted()) {
            return;
        }
        Note.Site site = notes.site();
        if (site.callee().equals("awaitTermination") && thread.waitsForever()) {
            // This is how a server's main method ends.
            return;
        }
        SimulatedThread holder = thread.holderOfAwaitedLock();
        boolean locked = holder != null && holder != thread && holder.owner() != null;
        notes.add(Note.Kind.WAIT, locked ? describeLockWait(thread, holder) : Clause.NONE, "", site);
        // A server that waits for work is merely idle. In a test, that wait may be the bug.
        boolean isInTest = thread.owner() != null && Event.nodeOf(thread.owner().name()).equals(TestNode.NAME);
        boolean servesRequest = thread.process.runtime.port.calls().request().isOpen();
        boolean mayBeIdle = !locked && !isInTest && !servesRequest;
        boolean isIdle = site.callee().equals("accept") || (mayBeIdle && Frames.isIdleIn(site.callee()));
        if (thread.waitsForever() && !site.location().isEmpty() && !isIdle) {
            notes.expect(thread, null,
                    locked ? Clause.of("never gets the lock")
                            : Clause.of("never returns from %s%s", site.callee(), placeInLibrary(thread)),
                    site);
        }
    }

    private static Clause describeLockWait(SimulatedThread waiter, SimulatedThread holder) {
        if (waiter.state != SimulatedThread.State.BLOCKED || waiter.lock.getClass() == Object.class) {
            return Clause.of("waits for a lock held by %s", nameOf(holder, waiter));
        }
        Class<?> type = waiter.lock instanceof Class<?> locked ? locked : waiter.lock.getClass();
        return Clause.of("waits for the monitor of the %s that %s holds",
                type.getName().replaceAll(".*\\.|\\$\\$.*", ""), nameOf(holder, waiter));
    }

    private static Clause placeInLibrary(SimulatedThread waiter) {
        return Unsimulated.call(() -> waiter.process.frames().inLibrary(new Throwable().getStackTrace()))
                .map(methods -> Clause.of(" (it waits in %s)", methods)).orElse(Clause.NONE);
    }

    /** Records for explanations that the application interrupts another thread. */
    static void noteInterrupt(SimulatedThread target) {
        if (StepNotes.current() != null && target.owner() != null
                && StepNotes.current().site().callee().matches("interrupt|cancel")) {
            StepNotes.current().add(Note.Kind.ACTION,
                    Clause.of(Clause.Type.CALL, "interrupts %s", nameOf(target, SimulatedThread.current())), "");
        }
    }

    /** Returns the name by which an explanation refers to a thread that has an owner. */
    public static Clause nameOf(SimulatedThread thread) {
        String owner = thread.owner().name();
        return TestNode.isTestThread(owner) ? Clause.of("the test")
                : Clause.value(owner.replaceFirst("^" + TestNode.NAME + "/", ""));
    }

    private static Clause nameOf(SimulatedThread holder, SimulatedThread waiter) {
        Clause name = nameOf(holder);
        return holder.owner() == waiter.owner() ? Clause.of("another task of %s", name) : name;
    }

    /** Records for explanations that the application notifies the threads that wait on a monitor. */
    static void noteNotify(SimulatedThread waker, List<SimulatedThread> woken, boolean all) {
        if (StepNotes.current() != null && waker.process.frames().site().callee().startsWith("Object.")) {
            String method = all ? "notifyAll" : "notify";
            StepNotes.current().add(Note.Kind.ACTION,
                    Clause.of(Clause.Type.CALL, "wakes %s with %s", describeWoken(woken, waker), method), "");
        }
    }

    private static Clause describeWoken(List<SimulatedThread> woken, SimulatedThread waker) {
        if (woken.isEmpty()) {
            return Clause.of("no thread");
        }
        if (woken.size() == 1 && woken.get(0).owner() != null) {
            return nameOf(woken.get(0), waker);
        }
        return Clause.of(Quantity.of(woken.size(), "thread"));
    }

    /** Reports to {@link Backlogs} that a thread begins to wait. Returns the action that ends the wait. */
    static Runnable reportBacklog(SimulatedThread thread) {
        ThreadRuntime runtime = thread.process.runtime;
        if (!runtime.port.backlogs().areWanted() || !runtime.port.calls().request().isOpen()) {
            return () -> {};
        }
        String location = thread.process.frames().site().location();
        if (location.isEmpty() || thread.process.node().isClient()) {
            return () -> {};
        }
        return Unsimulated.call(() -> runtime.port.backlogs().waits(thread.process.node(), location));
    }
}
