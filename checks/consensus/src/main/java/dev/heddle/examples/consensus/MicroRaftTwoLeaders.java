package dev.heddle.examples.consensus;

import io.microraft.MembershipChangeMode;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.model.message.RaftMessage;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Shows without Heddle that a member of MicroRaft counts its own vote after it has appended its own removal. With the
 * argument {@code control}, the leader removes nobody.
 */
public final class MicroRaftTwoLeaders {
    private static final long SETTLE_MILLIS = 15_000;
    private static final Map<RaftEndpoint, RaftNode> NODES = new ConcurrentHashMap<>();

    /** Returns true if a message from the first member reaches the second. */
    private static volatile BiPredicate<RaftEndpoint, RaftEndpoint> reaches = (from, to) -> true;

    private MicroRaftTwoLeaders() {}

    public static void main(String[] arguments) throws Exception {
        List<RaftEndpoint> members = Stream.of("n1", "n2", "n3", "n4").<RaftEndpoint>map(Name::new).toList();
        members.forEach(member -> NODES.put(member, create(member, members)));
        NODES.values().forEach(RaftNode::start);
        Thread.sleep(SETTLE_MILLIS);
        RaftEndpoint leader = NODES.get(members.get(0)).getTerm().getLeaderEndpoint();
        RaftEndpoint lagging = members.stream().filter(member -> !member.equals(leader)).findFirst().orElseThrow();

        // The two others receive the change, but their replies are lost.
        reaches = (from, to) -> !to.equals(leader) && !to.equals(lagging) && !from.equals(lagging);
        if (!List.of(arguments).contains("control")) {
            NODES.get(leader).changeMembership(leader, MembershipChangeMode.REMOVE_MEMBER, 0);
        }
        Thread.sleep(SETTLE_MILLIS);
        Set<RaftEndpoint> side = Set.of(leader, lagging);
        reaches = (from, to) -> side.contains(from) == side.contains(to);
        Thread.sleep(SETTLE_MILLIS);

        members.forEach(member -> System.out.println(describe(NODES.get(member))));
        long leaders = members.stream().filter(one -> one.equals(NODES.get(one).getTerm().getLeaderEndpoint())).count();
        System.out.println(leaders > 1 ? "DEFECT: two members lead" : "the defect did not occur");
        Runtime.getRuntime().halt(0);
    }

    private static String describe(RaftNode node) {
        RaftEndpoint leader = node.getTerm().getLeaderEndpoint();
        return "%s: term %d, leader %s".formatted(node.getLocalEndpoint().getId(), node.getTerm().getTerm(),
                leader == null ? "none" : leader.getId());
    }

    private static RaftNode create(RaftEndpoint self, List<RaftEndpoint> members) {
        RaftConfig config =
                RaftConfig.newBuilder().setLeaderHeartbeatPeriodSecs(1).setLeaderHeartbeatTimeoutSecs(4).build();
        return RaftNode.newBuilder().setGroupId("group").setLocalEndpoint(self).setInitialGroupMembers(members)
                .setConfig(config).setTransport(new DirectTransport()).setStateMachine(new EmptyMachine()).build();
    }

    private record Name(String getId) implements RaftEndpoint {}

    private static final class DirectTransport implements Transport {
        @Override
        public void send(RaftEndpoint target, RaftMessage message) {
            if (reaches.test(message.getSender(), target)) {
                NODES.get(target).handle(message);
            }
        }

        @Override
        public boolean isReachable(RaftEndpoint endpoint) {
            return true;
        }
    }

    private static final class EmptyMachine implements StateMachine {
        @Override
        public Object runOperation(long index, Object operation) {
            return operation;
        }

        @Override
        public void takeSnapshot(long index, Consumer<Object> chunks) {
            chunks.accept("");
        }

        @Override
        public void installSnapshot(long index, List<Object> chunks) {}

        @Override
        public Object getNewTermOperation() {
            return "new term";
        }
    }
}
