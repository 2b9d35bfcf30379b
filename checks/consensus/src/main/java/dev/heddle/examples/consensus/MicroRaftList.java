package dev.heddle.examples.consensus;

import dev.heddle.api.ClientWorkload;
import dev.heddle.api.Fault;
import dev.heddle.api.Operation;
import dev.heddle.api.RaftReporter;
import dev.heddle.api.Result;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.examples.consensus.MicroRaftTransport.Member;
import io.microraft.MembershipChangeMode;
import io.microraft.Ordered;
import io.microraft.QueryPolicy;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.RaftRole;
import io.microraft.exception.CannotReplicateException;
import io.microraft.exception.NotLeaderException;
import io.microraft.persistence.RestoredRaftState;
import io.microraft.statemachine.StateMachine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** MicroRaft 0.5 to 0.9. It brings neither a transport nor a store in pure Java, so both are in this package. */
public final class MicroRaftList {
    private final ClientWorkload workload = ClientWorkload.list();
    private final RaftReporter raft = new RaftReporter();
    private List<RaftEndpoint> members;
    private int learners;
    /** The number of members that are not in the initial group. */
    private int spares;
    private int commitsPerSnapshot;

    Scenario scenario(Setup setup) {
        int size = Integer.parseInt(setup.option("members", "3|5", "the number of members", "3"));
        members = IntStream.rangeClosed(1, size).<RaftEndpoint>mapToObj(i -> new Member("n" + i)).toList();
        learners = Integer.parseInt(setup.option("learners", "0..2", "the last members that do not vote", "0"));
        commitsPerSnapshot = Integer.parseInt(setup.option("snapshot-every", "N", "the commits in between", "10"));
        if (setup.option("operator", "yes|no", "snapshots and transfers of leadership", "no").equals("yes")) {
            workload.operator("snapshot", "transfer");
        }
        if (setup.option("replace", "yes|no", "a new member takes the place of n1", "no").equals("yes")) {
            // A removed member terminates, and must not return under its old name.
            workload.operator("add-learner", "promote", "remove-member");
            spares = 1;
        }
        return Scenario.processes(size + spares, i -> start(new Member("n" + i)))
                .workload(workload.recoversWithin(Duration.ofSeconds(30)))
                .check(raft.invariants(Duration.ofSeconds(30)))
                .tolerates(Fault.REPLICATED);
    }

    private void start(Member self) throws Exception {
        MicroRaftStore store = new MicroRaftStore(new Journal(Path.of("/data/raft.journal")));
        RaftConfig config = RaftConfig.newBuilder().setLeaderHeartbeatPeriodSecs(1).setLeaderHeartbeatTimeoutSecs(4)
                .setCommitCountToTakeSnapshot(commitsPerSnapshot).setAppendEntriesRequestBatchSize(3)
                .setMaxPendingLogEntryCount(20).build();
        RaftNode.RaftNodeBuilder builder = RaftNode.newBuilder().setGroupId("list").setConfig(config).setStore(store)
                .setTransport(new MicroRaftTransport(raft)).setStateMachine(new ListMachine(new ReplicatedList(raft)))
                .setRaftNodeReportListener(report -> {
                    if (report.getRole() == RaftRole.LEADER) {
                        raft.leads(report.getTerm().getTerm());
                    }
                    if (report.getRole() == RaftRole.LEADER && spares > 0) {
                        raft.hasMembers(report.getEffectiveMembers().getMembers().stream()
                                .map(member -> member.getId().toString()).toList());
                    }
                });
        Optional<RestoredRaftState> restored = store.restore();
        restored.ifPresentOrElse(builder::setRestoredState, () -> builder.setLocalEndpoint(self)
                .setInitialGroupMembers(members, members.subList(0, members.size() - learners)));
        RaftNode node = builder.build();
        node.start().get();
        MicroRaftTransport.listen(node);
        workload.serve(operation -> perform(node, operation));
    }

    private Result perform(RaftNode node, Operation operation) throws Exception {
        Member spare = new Member("n" + (members.size() + 1));
        long version = node.getCommittedMembers().getLogIndex();
        Future<?> done = switch (operation.type()) {
            case "add-learner" -> node.changeMembership(spare, MembershipChangeMode.ADD_LEARNER, version);
            case "promote" -> node.changeMembership(spare, MembershipChangeMode.ADD_OR_PROMOTE_TO_FOLLOWER, version);
            case "remove-member" -> node.changeMembership(members.get(0), MembershipChangeMode.REMOVE_MEMBER, version);
            case "append" -> node.replicate(operation.value());
            case "transfer" -> node.transferLeadership(new Member(operation.member()));
            case "snapshot" -> node.takeSnapshot();
            default -> query(node);
        };
        try {
            Object result = ((Ordered<?>) done.get(10, TimeUnit.SECONDS)).getResult();
            return operation.type().equals("read") ? Result.ok(ReplicatedList.parse((String) result)) : Result.ok();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof NotLeaderException || e.getCause() instanceof CannotReplicateException) {
                return Result.failed(e.getCause().getClass().getSimpleName());
            }
            throw e;
        }
    }

    private static Future<?> query(RaftNode node) throws ReflectiveOperationException {
        try {
            return node.query("read", QueryPolicy.LINEARIZABLE, Optional.empty(), Optional.empty());
        } catch (NoSuchMethodError beforeVersion6) {
            return (Future<?>) RaftNode.class.getMethod("query", Object.class, QueryPolicy.class, long.class)
                    .invoke(node, "read", QueryPolicy.LINEARIZABLE, 0L);
        }
    }

    private record ListMachine(ReplicatedList list) implements StateMachine {
        @Override
        public Object runOperation(long index, Object operation) {
            if (operation instanceof Integer value) {
                list.append(value);
                return "appended";
            }
            return list.read().toString();
        }

        @Override
        public void takeSnapshot(long index, Consumer<Object> chunks) {
            String text = list.read().toString();
            chunks.accept(text.substring(0, text.length() / 2));
            chunks.accept(text.substring(text.length() / 2));
        }

        @Override
        public void installSnapshot(long index, List<Object> chunks) {
            list.load(chunks.get(0) + (String) chunks.get(1));
        }

        @Override
        public Object getNewTermOperation() {
            return "new term";
        }
    }
}
