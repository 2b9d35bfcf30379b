package dev.heddle.system.defect;

import dev.heddle.harness.invariant.KnownDefect;
import java.util.stream.Stream;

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

    /** A bypassed owner may stay in its cluster, so the effect ends with its instance of the singleton. */
    @Override
    public Stream<MemberHistory> strays(ClusterHistory history) {
        return history.events(SingletonStart.class).filter(HandoverFromWrongNode::bypassesOwner)
                .flatMap(start -> history.members().filter(member -> isOwnerSince(start, member)));
    }

    private static boolean isOwnerSince(SingletonStart start, MemberHistory member) {
        return start.alsoRunningOn().contains(member.identity().node())
                && member.runsSingletonSince(start.path(), start.nanos());
    }

    private static boolean bypassesOwner(SingletonStart start) {
        return start.reason() instanceof SingletonStart.HandedOver handover
                && start.alsoRunningOn().stream().anyMatch(owner -> !owner.equals(handover.by()));
    }
}
