package dev.heddle.harness.run;

import dev.heddle.harness.inject.fault.Outage;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Harm;
import java.util.List;

/**
 * The rule for violations after all nodes have been shut down. A system that keeps its state in replicated memory may
 * tolerate shutdowns, and yet not be meant to survive that. Only a scenario that tolerates outages says that it is.
 *
 * @param invariants the invariants that are checked
 */
record WholeShutdown(Target target, List<Invariant> invariants) {
    private static final String KIND = "after all nodes were shut down";

    /** Returns true if a violation is only a question. Built-in properties do not depend on what nodes remember. */
    boolean mayExplain(Violation violation, World world) {
        if (world.nodes().stream().noneMatch(node -> world.port().marks().latest(node, Harm.LAST_SHUTDOWN).exists())) {
            return false;
        }
        if (target.faults().contains(Outage.KIND)) {
            return false;
        }
        return invariants.stream().anyMatch(chosen -> chosen.id().equals(violation.invariant()) && !chosen.builtIn());
    }

    /** Returns the question about a violation. It is the same for all violations of one property. */
    static Violation question(Violation violation) {
        return new Violation(violation.invariant(), violation.nodes(), KIND, violation.description()).withWords(
                KIND + ": " + violation.detail(),
                "if the system must survive that, add tolerates(CRASH, OUTAGE), which makes this a failure");
    }
}
