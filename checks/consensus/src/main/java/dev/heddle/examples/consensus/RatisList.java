package dev.heddle.examples.consensus;

import dev.heddle.api.ClientWorkload;
import dev.heddle.api.Fault;
import dev.heddle.api.Operation;
import dev.heddle.api.RaftReporter;
import dev.heddle.api.Result;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.netty.NettyConfigKeys;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.rpc.SupportedRpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.AtomicFileOutputStream;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.MD5FileUtil;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** Apache Ratis 3.3, with its Netty transport and its own log. Each member performs operations through a client. */
public final class RatisList {
    private static final int PORT = 6000;
    private static final int ADMIN_TIMEOUT_MILLIS = 5000;

    private final ClientWorkload workload = ClientWorkload.list();
    private final RaftReporter raft = new RaftReporter();

    Scenario scenario(Setup setup) {
        if (setup.option("operator", "yes|no", "snapshots, transfers and changes of membership", "no").equals("yes")) {
            workload.operator("snapshot", "transfer").operatorUndoes("demote", "promote");
        }
        return Scenario.processes(3, i -> start(RaftPeerId.valueOf("n" + i)))
                .workload(workload)
                .check(raft.invariants(Duration.ofSeconds(60)))
                // The library does not show which terms and votes it sends.
                .skipProperties("term-survives-restart")
                .tolerates(Fault.REPLICATED);
    }

    private static List<RaftPeer> peers() {
        return Stream.of("n1", "n2", "n3")
                .map(name -> RaftPeer.newBuilder().setId(name).setAddress(name + ":" + PORT).build()).toList();
    }

    private static RaftProperties properties() {
        RaftProperties properties = new RaftProperties();
        RaftConfigKeys.Rpc.setType(properties, SupportedRpcType.NETTY);
        NettyConfigKeys.Server.setPort(properties, PORT);
        RaftServerConfigKeys.setStorageDir(properties, List.of(new File("/data")));
        RaftServerConfigKeys.Read.setOption(properties, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.valueOf(1, TimeUnit.SECONDS));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.valueOf(2, TimeUnit.SECONDS));
        // Small segments, so that a snapshot purges the log, and a member that is behind needs the snapshot.
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf("1KB"));
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf("1KB"));
        RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, SizeInBytes.valueOf("16KB"));
        RaftServerConfigKeys.Log.setWriteBufferSize(properties, SizeInBytes.valueOf("32KB"));
        RaftServerConfigKeys.Snapshot.setCreationGap(properties, 1);
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
        RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, 40);
        return properties;
    }

    private void start(RaftPeerId self) throws IOException {
        RaftGroup group = RaftGroup.valueOf(RaftGroupId.valueOf(new UUID(1, 1)), peers());
        RaftServer.newBuilder().setServerId(self).setGroup(group).setProperties(properties())
                .setStateMachine(new ListMachine()).setOption(RaftStorage.StartupOption.RECOVER).build().start();
        RaftClient client = RaftClient.newBuilder().setRaftGroup(group).setProperties(properties())
                .setRetryPolicy(RetryPolicies.retryUpToMaximumCountWithFixedSleep(5,
                        TimeDuration.valueOf(300, TimeUnit.MILLISECONDS)))
                .build();
        workload.serve(operation -> perform(client, self, operation));
    }

    private static Result perform(RaftClient client, RaftPeerId self, Operation operation) throws IOException {
        RaftClientReply reply = switch (operation.type()) {
            case "append" -> client.io().send(Message.valueOf(Integer.toString(operation.value())));
            case "snapshot" -> client.getSnapshotManagementApi(self).create(ADMIN_TIMEOUT_MILLIS);
            case "transfer" ->
                client.admin().transferLeadership(RaftPeerId.valueOf(operation.member()), ADMIN_TIMEOUT_MILLIS);
            case "demote" -> client.admin().setConfiguration(withListener(operation.member()));
            case "promote" -> client.admin().setConfiguration(peers());
            default -> client.io().sendReadOnly(Message.EMPTY, self);
        };
        if (!reply.isSuccess()) {
            return Result.unknown(String.valueOf(reply.getException()));
        }
        return operation.type().equals("read")
                ? Result.ok(ReplicatedList.parse(reply.getMessage().getContent().toStringUtf8()))
                : Result.ok();
    }

    /** Returns the configuration in which one member has no vote. A member that is removed would shut down. */
    private static SetConfigurationRequest.Arguments withListener(String member) {
        List<RaftPeer> listeners = peers().stream().filter(peer -> peer.getId().toString().equals(member)).toList();
        return SetConfigurationRequest.Arguments.newBuilder().setListenersInNewConf(listeners)
                .setServersInNewConf(peers().stream().filter(peer -> !listeners.contains(peer)).toList()).build();
    }

    private final class ListMachine extends BaseStateMachine {
        private final ReplicatedList list = new ReplicatedList(raft);
        private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();

        @Override
        public void initialize(RaftServer server, RaftGroupId group, RaftStorage files) throws IOException {
            super.initialize(server, group, files);
            storage.init(files);
            reinitialize();
        }

        @Override
        public void pause() {
            getLifeCycle().transition(LifeCycle.State.PAUSING);
            getLifeCycle().transition(LifeCycle.State.PAUSED);
        }

        @Override
        public void reinitialize() throws IOException {
            getLifeCycle().startAndTransition(() -> {
                SingleFileSnapshotInfo snapshot = storage.loadLatestSnapshot();
                if (snapshot != null) {
                    File file = snapshot.getFile().getPath().toFile();
                    MD5FileUtil.verifySavedMD5(file, MD5FileUtil.computeMd5ForFile(file));
                    list.load(Files.readString(snapshot.getFile().getPath()));
                    setLastAppliedTermIndex(snapshot.getTermIndex());
                }
            }, IOException.class);
        }

        @Override
        public StateMachineStorage getStateMachineStorage() {
            return storage;
        }

        @Override
        public long takeSnapshot() throws IOException {
            TermIndex last = getLastAppliedTermIndex();
            File file = storage.getSnapshotFile(last.getTerm(), last.getIndex());
            try (AtomicFileOutputStream out = new AtomicFileOutputStream(file)) {
                out.write(list.read().toString().getBytes(StandardCharsets.UTF_8));
            }
            FileInfo info = new FileInfo(file.toPath(), MD5FileUtil.computeAndSaveMd5ForFile(file));
            storage.updateLatestSnapshot(new SingleFileSnapshotInfo(info, last));
            return last.getIndex();
        }

        @Override
        public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
            var entry = transaction.getLogEntry();
            list.append(Integer.parseInt(entry.getStateMachineLogEntry().getLogData().toStringUtf8()));
            updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
            return CompletableFuture.completedFuture(Message.EMPTY);
        }

        @Override
        public CompletableFuture<Message> query(Message request) {
            return CompletableFuture.completedFuture(Message.valueOf(list.read().toString()));
        }

        @Override
        public void notifyLeaderChanged(RaftGroupMemberId self, RaftPeerId leader) {
            if (!self.getPeerId().equals(leader)) {
                return;
            }
            try {
                raft.leads(getServer().join().getDivision(self.getGroupId()).getInfo().getCurrentTerm());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
