package dev.heddle.system.defect;

import dev.heddle.harness.invariant.KnownDefect;

/** The loss of a new member whose admission no running member has heard of. It neither joins again nor shuts down. */
final class ForgottenJoiner implements Recognizer {
    @Override
    public KnownDefect defect() {
        return new KnownDefect("stays-joining",
                "a node failed just after it had admitted another, which stays Joining because no other member"
                        + " knows it",
                "have your platform restart a node that is not Up within a few minutes, for example by a startup"
                        + " probe",
                "docs/reference/clusters.md#what-akka-does-not-promise");
    }

    @Override
    public boolean hasOccurred(ClusterHistory history) {
        return history.members().filter(MemberHistory::isActive)
                .filter(member -> member.state().standing() == MemberState.Standing.JOINING)
                .anyMatch(joiner -> isForgotten(joiner, history));
    }

    private static boolean isForgotten(MemberHistory joiner, ClusterHistory history) {
        // A node that forms a cluster is briefly its only member, and is Joining.
        boolean wasAdmitted = joiner.state().known().size() > 1;
        return wasAdmitted && history.members().filter(MemberHistory::isActive).map(MemberHistory::state)
                .filter(other -> other.standing() == MemberState.Standing.UP)
                .noneMatch(other -> other.known().contains(joiner.identity().uid()));
    }
}
