package dev.heddle.system.defect;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** The members and events of all clusters in one execution. Recording them does not change the execution. */
public final class ClusterHistory {
    private final LongSupplier clock;
    private final List<MemberHistory> members = new ArrayList<>();
    private final List<ClusterEvent> events = new ArrayList<>();
    private long firstMemberNanos;

    /** @param clock returns the simulated time in nanoseconds */
    public ClusterHistory(LongSupplier clock) {
        this.clock = clock;
    }

    /** Records a clustered actor system that has started. */
    public void add(MemberHistory member) {
        if (members.isEmpty()) {
            firstMemberNanos = nowNanos();
        }
        members.add(member);
    }

    /** Returns the simulated time since the first clustered actor system started, or zero if none has. */
    Duration sinceFirstMember() {
        return members.isEmpty() ? Duration.ZERO : Duration.ofNanos(nowNanos() - firstMemberNanos);
    }

    public void add(ClusterEvent event) {
        events.add(event);
    }

    /** Records the start of the singleton with the given actor path. */
    public void singletonStarted(MemberHistory member, String path, SingletonStart.Reason reason,
            BooleanSupplier isRunning) {
        List<String> alsoRunningOn = peersOf(member).filter(other -> other.runsSingleton(path))
                .map(other -> other.identity().node()).toList();
        events.add(new SingletonStart(nowNanos(), path, reason, alsoRunningOn));
        member.startsSingleton(path, nowNanos(), isRunning);
    }

    /**
     * Records the start of the sharded entity with the given actor path.
     *
     * @param coordinator the path of the singleton that allocates its shard
     */
    public void entityStarted(MemberHistory member, String path, String coordinator, BooleanSupplier isRunning) {
        peersOf(member).filter(other -> other.runsEntity(path))
                .forEach(other -> events.add(new ClusterEvent.EntityRunsTwice(nowNanos(), other, coordinator)));
        member.startsEntity(path, isRunning);
    }

    /** Records that a seed node has formed a cluster by joining itself. */
    public void seedFormedCluster(MemberHistory seed) {
        if (peersOf(seed).filter(MemberHistory::isActive).anyMatch(other -> !other.state().known().isEmpty())) {
            events.add(new ClusterEvent.SecondCluster());
        }
    }

    /** Records that a member which another has admitted is the leader, and moves itself to {@code Up}. */
    public void joinerPromotedItself(MemberHistory joiner) {
        boolean isBesideCluster = peersOf(joiner).filter(MemberHistory::isActive)
                .filter(other -> other.state().status() == MemberState.OwnStatus.UP)
                .anyMatch(other -> !other.knows(joiner) || hasMissedNewsOf(other, joiner));
        if (isBesideCluster) {
            events.add(new ClusterEvent.JoinerCameUpAlone(joiner));
        }
    }

    /** Returns true if a joiner has not heard of a member, and one that could have told it has failed. */
    private boolean hasMissedNewsOf(MemberHistory member, MemberHistory joiner) {
        return knowsFailedMember(joiner) && !joiner.knows(member) && !wasDowned(member);
    }

    /** Returns true if an active member still lists one that is no longer active. */
    boolean knowsFailedMember(MemberHistory member) {
        return members(member.state().known()).anyMatch(known -> !known.isActive());
    }

    /** Returns true if a resolver has downed a member. The others then forget it. */
    boolean wasDowned(MemberHistory member) {
        return events(ResolverDecision.class).anyMatch(decision -> decision.downed().contains(member.identity().uid()));
    }

    private Stream<MemberHistory> peersOf(MemberHistory member) {
        return members().filter(other -> other != member)
                .filter(other -> other.identity().cluster().equals(member.identity().cluster()));
    }

    /** Returns the simulated time in nanoseconds. */
    public long nowNanos() {
        return clock.getAsLong();
    }

    Stream<MemberHistory> members() {
        return members.stream();
    }

    Stream<MemberHistory> members(Set<Long> uids) {
        return members().filter(member -> uids.contains(member.identity().uid()));
    }

    /** Returns the states of the active members that see themselves as up. */
    Stream<MemberState> membersUp() {
        return members().filter(MemberHistory::isActive).map(MemberHistory::state)
                .filter(state -> state.status() == MemberState.OwnStatus.UP);
    }

    <E extends ClusterEvent> Stream<E> events(Class<E> type) {
        return events.stream().filter(type::isInstance).map(type::cast);
    }

    /**
     * Returns the members that a decision has downed, but that were still active after the removal margin. By then, the
     * surviving side may have taken over their singletons and shards.
     */
    Stream<MemberHistory> survivorsOf(ResolverDecision decision) {
        return members(decision.downed()).filter(member -> {
            long deadlineNanos = decision.nanos() + member.timeouts().removalMargin().toNanos();
            return nowNanos() >= deadlineNanos && member.wasActiveAt(deadlineNanos);
        });
    }
}
