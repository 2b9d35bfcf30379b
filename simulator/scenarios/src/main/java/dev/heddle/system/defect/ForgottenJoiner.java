package dev.heddle.system.defect;

import dev.heddle.harness.invariant.KnownDefect;
import java.util.List;
import java.util.stream.Stream;

/**
 * The loss of a new member whose admission no running member has heard of. It stays {@code Joining}, until it downs
 * itself or outlives all members that it knows. It then promotes itself, beside the real cluster. If it was promoted
 * before that, it stays {@code Up} in a cluster that does not know it.
 */
final class ForgottenJoiner implements Recognizer {
    @Override
    public KnownDefect defect() {
        return new KnownDefect("stays-joining",
                "a node failed just after it had admitted another, which no other member knows, so that it stays"
                        + " Joining or becomes a cluster of its own",
                "have your platform restart a node that is not Up within a few minutes, for example by a startup"
                        + " probe",
                "docs/reference/clusters.md#what-akka-does-not-promise");
    }

    @Override
    public boolean hasOccurred(ClusterHistory history) {
        return isStillJoining(history) || strays(history).findAny().isPresent();
    }

    @Override
    public Stream<MemberHistory> strays(ClusterHistory history) {
        return Stream.concat(
                history.events(ClusterEvent.JoinerCameUpAlone.class).map(ClusterEvent.JoinerCameUpAlone::joiner),
                history.members().filter(MemberHistory::isActive).filter(one -> isUpButUnknown(one, history)));
    }

    private static boolean isUpButUnknown(MemberHistory member, ClusterHistory history) {
        if (member.state().status() != MemberState.OwnStatus.UP || history.wasDowned(member)) {
            return false;
        }
        List<MemberHistory> known = history.members(member.state().known()).filter(other -> other != member).toList();
        List<MemberHistory> running = known.stream().filter(MemberHistory::isActive).toList();
        if (running.isEmpty() || running.size() == known.size()) {
            return false;
        }
        return running.stream()
                .allMatch(other -> other.state().status() == MemberState.OwnStatus.UP && !other.knows(member));
    }

    private static boolean isStillJoining(ClusterHistory history) {
        return history.members().filter(MemberHistory::isActive)
                .filter(member -> member.state().status() == MemberState.OwnStatus.JOINING)
                .anyMatch(joiner -> isForgotten(joiner, history));
    }

    private static boolean isForgotten(MemberHistory joiner, ClusterHistory history) {
        List<MemberState> up = history.membersUp().toList();
        return history.knowsFailedMember(joiner) && !up.isEmpty()
                && up.stream().noneMatch(other -> other.known().contains(joiner.identity().uid()));
    }
}
