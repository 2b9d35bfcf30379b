package dev.heddle.system.defect;

import java.util.Set;

/**
 * A member's current knowledge of its cluster.
 *
 * @param known the uids of the members that it knows, including its own once it has been admitted
 */
public record MemberState(OwnStatus status, Set<Long> known) {
    /** A member's own status, as far as it matters here. */
    public enum OwnStatus {
        /** No cluster has admitted the member yet. */
        OUTSIDE,
        /** The member has been admitted, and waits for the leader to promote it. It may be weakly up. */
        JOINING,
        UP,
        /** The member is leaving, or knows that it has been downed. */
        LEAVING
    }
}
