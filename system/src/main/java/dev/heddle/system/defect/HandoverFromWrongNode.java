package dev.heddle.system.defect;

import dev.heddle.harness.invariant.KnownDefect;

/** The singleton manager's request for a handover from a former owner, whose new incarnation confirms it. */
final class HandoverFromWrongNode implements Recognizer {
    @Override
    public KnownDefect defect() {
        return new KnownDefect("rolling-update",
                "two nodes restarted within the removal margin, and a third asked the wrong one to hand over a"
                        + " singleton",
                "restart nodes further apart than stable-after plus ten seconds; a singleton's lease does not help",
                "docs/upstream/pekko-singleton-hand-over.md");
    }

    @Override
    public boolean hasOccurred(ClusterHistory history) {
        return history.events(SingletonStart.class).anyMatch(HandoverFromWrongNode::bypassesOwner);
    }

    private static boolean bypassesOwner(SingletonStart start) {
        return start.reason() instanceof SingletonStart.HandedOver handover
                && start.alsoRunningOn().stream().anyMatch(owner -> !owner.equals(handover.by()));
    }
}
