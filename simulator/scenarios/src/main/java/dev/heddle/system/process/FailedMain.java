package dev.heddle.system.process;

import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.world.FailureQuestions;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Pending;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A main method that a fault has ended while other threads run. Whether the JVM lives on shows only later: a failed
 * start often tells its server's threads to stop, and does not wait for them.
 */
final class FailedMain {
    /** The time that those threads get. Netty's default quiet period takes two seconds of it. */
    private static final long ENDING_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final World world;
    private final Node node;
    private final long failedNanos;
    private final boolean mayRestart;
    private final Violation ofExit;
    private final Violation ofLivingOn;

    /** @param mayRestart true if an exit and a restart need no question */
    FailedMain(World world, Node node, Throwable readable, boolean mayRestart) {
        this.world = world;
        this.node = node;
        this.mayRestart = mayRestart;
        failedNanos = world.nowNanos();
        ofExit = FailureQuestions.ofFailedMain(node, readable, true);
        ofLivingOn = FailureQuestions.ofFailedMain(node, readable, false);
    }

    /** Called when the process ends by itself. */
    void exited() {
        if (hasHadTime()) {
            world.port().question(ofLivingOn);
        } else if (!mayRestart) {
            world.port().question(ofExit);
        }
    }

    /**
     * Called when a fault stops the process first, or the execution ends. If the remaining threads might still have
     * ended in time, this execution has not shown whether the JVM lives on.
     */
    void outlived() {
        if (hasHadTime() || !mayEndInTime()) {
            world.port().question(ofLivingOn);
        }
    }

    private boolean hasHadTime() {
        return world.nowNanos() - failedNanos - stalledNanos() >= ENDING_NANOS;
    }

    private long stalledNanos() {
        return node.stalls().stream().mapToLong(stall -> stall.nanosBetween(failedNanos, world.nowNanos())).sum();
    }

    private boolean mayEndInTime() {
        // A crash discards the node's timers, and a stall postpones them.
        if (!node.up() || stalledNanos() > 0) {
            return true;
        }
        List<? extends Pending> steps =
                world.simulated() ? world.time().dueBy(failedNanos + ENDING_NANOS) : world.ready();
        return steps.stream().anyMatch(step -> node.equals(step.receiver().node())
                || (step instanceof Message message && node.equals(message.from().node())));
    }
}
