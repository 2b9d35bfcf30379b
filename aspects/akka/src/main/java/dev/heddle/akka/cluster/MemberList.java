package dev.heddle.akka.cluster;

import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.actor.ExtendedActorSystem;
import akka.cluster.Cluster;
import akka.cluster.ClusterEvent.CurrentClusterState;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import dev.heddle.system.cluster.ClusterMember;
import dev.heddle.system.cluster.KnownMembers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The cluster members known to one actor system. Akka Cluster may be missing from the classpath. */
public final class MemberList implements KnownMembers {
    /** The empty list, for a system without a cluster. */
    public static final MemberList NONE = new MemberList(null, null);

    private final CurrentClusterState state;
    private final Function<Address, String> names;

    private MemberList(CurrentClusterState state, Function<Address, String> names) {
        this.state = state;
        this.names = names;
    }

    /** Returns true if an actor system uses Akka Cluster. Only then may the other methods be called for it. */
    public static boolean isClustered(ExtendedActorSystem system) {
        return system.provider().getClass().getSimpleName().equals("ClusterActorRefProvider");
    }

    /**
     * Returns the members currently known to an actor system.
     *
     * @param names returns the name of the node at an address
     */
    public static MemberList of(ActorSystem system, Function<Address, String> names) {
        return new MemberList(Cluster.get(system).state(), names);
    }

    /** Returns the names of an actor system and of its data center, as in {@code shop/default}. */
    public static String dataCenter(ActorSystem system) {
        return system.name() + "/" + Cluster.get(system).selfDataCenter();
    }

    /** Returns true if an actor system is or was a full member of its cluster. */
    public static boolean wasMember(ActorSystem system) {
        return Cluster.get(system).selfMember().upNumber() != Integer.MAX_VALUE;
    }

    /** Returns true once an actor system has left its cluster. */
    public static boolean hasLeft(ActorSystem system) {
        return Cluster.get(system).isTerminated();
    }

    /** Joins a cluster through its members. Forms a new cluster if the only member is the system itself. */
    public static void join(ExtendedActorSystem system, List<Address> members) {
        if (members.equals(List.of(system.provider().getDefaultAddress()))) {
            Cluster.get(system).join(members.get(0));
        } else {
            Cluster.get(system).joinSeedNodes(members);
        }
    }

    private Stream<Member> members() {
        return StreamSupport.stream(state.getMembers().spliterator(), false);
    }

    @Override
    public boolean exists() {
        return state != null;
    }

    @Override
    public boolean isEmpty() {
        return state == null || !state.getMembers().iterator().hasNext();
    }

    @Override
    public List<String> voting() {
        return isEmpty() ? List.of() : members()
                .filter(member -> member.status() == MemberStatus.up() || member.status() == MemberStatus.leaving())
                .map(member -> names.apply(member.address())).toList();
    }

    @Override
    public List<String> oldest() {
        if (isEmpty()) {
            return List.of();
        }
        List<Member> byAge = members().filter(member -> member.status() == MemberStatus.up())
                .sorted(Comparator.comparingInt(Member::upNumber)).toList();
        Set<String> roles = new HashSet<>();
        List<String> oldest = new ArrayList<>();
        for (Member member : byAge) {
            // Each member has the role of its data center, so the first one is always added.
            boolean hasNewRole = roles.addAll(member.getRoles());
            if (hasNewRole) {
                oldest.add(names.apply(member.address()));
            }
        }
        return oldest;
    }

    @Override
    public long reachable() {
        return isEmpty() ? 0 : members()
                .filter(member -> member.status() == MemberStatus.up() && !state.getUnreachable().contains(member))
                .count();
    }

    @Override
    public List<ClusterMember> all() {
        return isEmpty() ? List.of() : members().map(member -> new ClusterMember(names.apply(member.address()),
                member.status().toString(), !state.getUnreachable().contains(member))).toList();
    }
}
