package dev.heddle.harness.run;

import dev.heddle.harness.inject.fault.Outage;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Harm;

/**
 * The rule for violations after all nodes have been shut down. A system that keeps its state in replicated memory may
 * tolerate shutdowns, and yet not be meant to survive that. Only a scenario that tolerates outages says that it is.
 */
final class WholeShutdown {
    private static final String KIND = "after all nodes were shut down";

    private WholeShutdown() {}

    /** Returns true if all nodes have been shut down, and the target does not claim to survive that. */
    static boolean isBeyondClaims(World world, Target target) {
        return world.nodes().stream().anyMatch(node -> world.port().marks().latest(node, Harm.LAST_SHUTDOWN).exists())
                && !target.faults().contains(Outage.KIND);
    }

    /** Returns the question about a violation. It is the same for all violations of one property. */
    static Violation question(Violation violation) {
        return new Violation(violation.invariant(), violation.nodes(), KIND, violation.description()).withWords(
                KIND + ": " + violation.detail(),
                "if the system must survive that, add tolerates(CRASH, OUTAGE), which makes this a failure");
    }
}
