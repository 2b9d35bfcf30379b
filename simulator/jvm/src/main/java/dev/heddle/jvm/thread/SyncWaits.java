package dev.heddle.jvm.thread;

import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.disk.SyncDelay;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;

/** The waits of threads for a slow disk. Like a real sync, such a wait is not ended by an interrupt. */
public final class SyncWaits {
    private SyncWaits() {}

    /** Returns true if a sync by the calling thread would have to wait. */
    public static boolean isDiskSlow() {
        SimulatedThread thread = SimulatedThread.current();
        // A container has a disk of its own.
        if (thread == null || !thread.canRunBesideOthers() || thread.process.isContainer()) {
            return false;
        }
        return thread.process.node().disk().syncDelay().isActive(thread.process.runtime.world.nowNanos());
    }

    /** Suspends the calling thread for as long as its disk is slow. */
    public static void awaitDisk() {
        if (!isDiskSlow()) {
            return;
        }
        SimulatedThread thread = SimulatedThread.current();
        World world = thread.process.runtime.world;
        Node node = thread.process.node();
        SyncDelay delay = node.disk().syncDelay();
        StepNotes.note(Note.Kind.SETBACK, () -> Clause.of("waits for the slow disk"));
        Runnable wake = () -> thread.wakeWithin(0);
        delay.addWaiter(wake);
        try {
            // Another fault may extend the delay, and the node's clock may drift.
            while (delay.isActive(world.nowNanos())) {
                node.waitsForDisk(world.nowNanos());
                thread.await(SimulatedThread.State.SYNCING, delay.endNanos() - world.nowNanos());
            }
        } finally {
            delay.removeWaiter(wake);
        }
    }
}
