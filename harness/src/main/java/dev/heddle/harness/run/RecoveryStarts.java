package dev.heddle.harness.run;

import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.inject.fault.Recover;
import dev.heddle.harness.inject.phase.Boot;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.world.Excuses;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.host.NodeProcess;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * The starts in one recovery phase: of each node that is down, and of each top-level actor that a fault has stopped.
 * An actor may still be running when the phase begins, and stop only when it gets to a failure that is pending.
 */
final class RecoveryStarts {
    /** The nodes that have started in this phase, and the processes, which restart by themselves. */
    private final BitSet done = new BitSet();
    private boolean isBacklogOver;

    /** Returns the action that starts the next node or crashes it before its restart, or null if none needs that. */
    @Nullable
    Action next(World world) {
        for (int index = done.nextClearBit(0); index < world.size(); index = done.nextClearBit(index + 1)) {
            Node node = world.nodes().get(index);
            if (!node.up()) {
                done.set(index);
                return node.incarnation() == 0 ? new Boot(node.name()) : new Recover(node.name());
            }
            if (world.terminated(node) && faultExplainsStop(node, world.port().excuses())) {
                return new Crash(node.name());
            }
            done.set(index, node.handle() instanceof NodeProcess);
        }
        return null;
    }

    /** Records that the system has handled what was pending when the faults stopped. */
    void backlogIsOver() {
        isBacklogOver = true;
    }

    /** Returns false if an actor has stopped deliberately, so that nothing would restart it. */
    private boolean faultExplainsStop(Node node, Excuses excuses) {
        return isBacklogOver ? excuses.coverStoppedActor(node) : excuses.isAffected(node);
    }
}
