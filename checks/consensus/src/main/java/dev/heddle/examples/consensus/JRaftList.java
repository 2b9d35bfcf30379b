package dev.heddle.examples.consensus;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import dev.heddle.api.ClientWorkload;
import dev.heddle.api.Fault;
import dev.heddle.api.Operation;
import dev.heddle.api.RaftReporter;
import dev.heddle.api.Result;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** SOFAJRaft 1.4, with its own transport, and its own files for votes and snapshots. */
public final class JRaftList {
    private final ClientWorkload workload = ClientWorkload.list();
    private final RaftReporter raft = new RaftReporter();
    private boolean usesRocksDb;
    private boolean sharesTimers;

    Scenario scenario(Setup setup) {
        usesRocksDb = setup.option("log", "journal|rocksdb", "the store of the log", "journal").equals("rocksdb");
        sharesTimers = setup.option("timers", "shared|wheel", "the kind of timers", "shared").equals("shared");
        if (setup.option("operator", "yes|no", "snapshots, transfers and changes of membership", "no").equals("yes")) {
            workload.operator("snapshot", "transfer").operatorUndoes("remove-member", "add-member");
        }
        return Scenario.processes(3, i -> start(peer("n" + i)))
                .workload(workload)
                .check(raft.invariants(Duration.ofSeconds(60)))
                // The library does not show which terms and votes it sends.
                .skipProperties("term-survives-restart")
                .tolerates(Fault.REPLICATED);
    }

    private static PeerId peer(String name) {
        return new PeerId(name, 6000);
    }

    private static Configuration allMembers() {
        return new Configuration(List.of(peer("n1"), peer("n2"), peer("n3")));
    }

    private void start(PeerId self) throws IOException {
        Files.createDirectories(Path.of("/data"));
        ReplicatedList list = new ReplicatedList(raft);
        NodeOptions options = new NodeOptions();
        options.setFsm(new ListMachine(list));
        options.setInitialConf(allMembers());
        options.setSharedElectionTimer(sharesTimers);
        options.setSharedVoteTimer(sharesTimers);
        options.setSharedStepDownTimer(sharesTimers);
        options.setSharedSnapshotTimer(sharesTimers);
        options.setElectionTimeoutMs(3000);
        options.setSnapshotIntervalSecs(5);
        options.setLogUri("/data/log");
        options.setRaftMetaUri("/data/meta");
        options.setSnapshotUri("/data/snapshot");
        options.getRaftOptions().setSyncMeta(true);
        options.getRaftOptions().setDisruptorBufferSize(256);
        if (!usesRocksDb) {
            options.setServiceFactory(new DefaultJRaftServiceFactory() {
                @Override
                public LogStorage createLogStorage(String uri, RaftOptions unused) {
                    return new JRaftLog();
                }
            });
        }
        Node node = new RaftGroupService("list", self, options).start();
        workload.serve(operation -> perform(node, list, operation));
    }

    private Result perform(Node node, ReplicatedList list, Operation operation) throws Exception {
        boolean needsLeader = !operation.type().equals("read") && !operation.type().equals("snapshot");
        if (needsLeader && !node.isLeader()) {
            return Result.failed("not the leader");
        }
        CompletableFuture<Result> result = new CompletableFuture<>();
        Closure done = status -> result.complete(status.isOk() ? Result.ok() : Result.unknown(status.toString()));
        switch (operation.type()) {
            case "append" -> node.apply(new Task(ByteBuffer.allocate(4).putInt(0, operation.value()), done));
            case "snapshot" -> node.snapshot(done);
            case "transfer" -> done.run(node.transferLeadershipTo(peer(operation.member())));
            case "remove-member" -> node.removePeer(peer(operation.member()), done);
            case "add-member" -> node.changePeers(allMembers(), done);
            // The closure's own timeout would be a further timer wheel.
            default -> node.readIndex(new byte[0], new ReadIndexClosure(sharesTimers ? -1 : 2000) {
                @Override
                public void run(Status status, long index, byte[] context) {
                    result.complete(status.isOk() ? Result.ok(list.read()) : Result.failed(status.toString()));
                }
            });
        }
        return result.get(10, TimeUnit.SECONDS);
    }

    private final class ListMachine extends StateMachineAdapter {
        private final ReplicatedList list;

        ListMachine(ReplicatedList list) {
            this.list = list;
        }

        @Override
        public void onApply(Iterator entries) {
            for (; entries.hasNext(); entries.next()) {
                list.append(entries.getData().duplicate().getInt());
                if (entries.done() != null) {
                    entries.done().run(Status.OK());
                }
            }
        }

        @Override
        public void onLeaderStart(long term) {
            raft.leads(term);
        }

        @Override
        public void onConfigurationCommitted(Configuration members) {
            raft.hasMembers(members.listPeers().stream().map(PeerId::getIp).toList());
        }

        @Override
        public void onSnapshotSave(SnapshotWriter writer, Closure done) {
            try {
                Files.writeString(Path.of(writer.getPath(), "list"), list.read().toString(), StandardOpenOption.CREATE,
                        StandardOpenOption.SYNC);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            writer.addFile("list");
            done.run(Status.OK());
        }

        @Override
        public boolean onSnapshotLoad(SnapshotReader reader) {
            try {
                list.load(Files.readString(Path.of(reader.getPath(), "list")));
                return true;
            } catch (IOException unreadable) {
                return false;
            }
        }
    }
}
