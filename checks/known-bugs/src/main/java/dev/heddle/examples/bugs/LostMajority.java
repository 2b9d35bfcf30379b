package dev.heddle.examples.bugs;

import static dev.heddle.api.Fault.CRASH;
import static dev.heddle.api.Fault.SHUTDOWN;

import dev.heddle.api.EventKind;
import dev.heddle.api.Scenario;

/**
 * During a rolling update, one of four nodes crashes, and the split-brain resolver shuts down the healthy ones.
 *
 * <p>The resolver still counts unreachability reports from a node that has left, and concludes that links are broken.
 */
final class LostMajority {
    private LostMajority() {}

    static Scenario scenario() {
        return TwoCrashes.withResolver(4).tolerates(CRASH, SHUTDOWN).weight(EventKind.RECOVER, 0);
    }
}
