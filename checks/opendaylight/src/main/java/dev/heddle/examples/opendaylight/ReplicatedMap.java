package dev.heddle.examples.opendaylight;

import akka.actor.ActorRef;
import akka.actor.ActorSelection;
import com.google.common.io.ByteSource;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.opendaylight.controller.cluster.raft.RaftActor;
import org.opendaylight.controller.cluster.raft.RaftActorContext;
import org.opendaylight.controller.cluster.raft.RaftActorRecoveryCohort;
import org.opendaylight.controller.cluster.raft.RaftActorSnapshotCohort;
import org.opendaylight.controller.cluster.raft.base.messages.CaptureSnapshotReply;
import org.opendaylight.controller.cluster.raft.messages.Payload;
import org.opendaylight.controller.cluster.raft.messages.RequestVoteReply;
import org.opendaylight.controller.cluster.raft.persisted.Snapshot;
import org.opendaylight.yangtools.concepts.Identifier;

/** One server of a replicated map built on OpenDaylight's {@link RaftActor}, with its default settings. */
final class ReplicatedMap extends RaftActor implements RaftActorRecoveryCohort, RaftActorSnapshotCohort {
    /** The map as stored in a snapshot. */
    record MapState(TreeMap<String, Integer> map) implements Snapshot.State {}

    private final boolean ignoresOldVotes;
    private TreeMap<String, Integer> map = new TreeMap<>();

    /**
     * Creates a server.
     *
     * @param peers the paths of the other servers' actors by name
     * @param ignoresOldVotes true to discard votes from earlier terms, which OpenDaylight counts
     */
    ReplicatedMap(String name, Map<String, String> peers, boolean ignoresOldVotes) {
        super(name, peers, Optional.empty(), (short) 0);
        this.ignoresOldVotes = ignoresOldVotes;
        setPersistence(true);
    }

    RaftActorContext raft() {
        return getRaftActorContext();
    }

    Map<String, Integer> map() {
        return map;
    }

    @Override
    public String persistenceId() {
        return getId();
    }

    @Override
    @Deprecated
    protected void handleCommand(Object message) {
        boolean old = message instanceof RequestVoteReply vote && vote.getTerm() < getCurrentTerm();
        if (!old || !ignoresOldVotes) {
            super.handleCommand(message);
        }
    }

    @Override
    protected void handleNonRaftCommand(Object message) {
        ActorSelection leader = getLeader();
        if (!(message instanceof Put put)) {
            super.handleNonRaftCommand(message);
        } else if (isLeader()) {
            persistData(getSender(), null, put, false);
        } else if (leader != null) {
            leader.forward(put, getContext());
        } else {
            getSender().tell("no leader", getSelf());
        }
    }

    @Override
    protected void applyState(ActorRef client, Identifier request, Object data) {
        appendRecoveredLogEntry((Payload) data);
        if (client != null) {
            client.tell("done", getSelf());
        }
    }

    @Override
    public void appendRecoveredLogEntry(Payload data) {
        if (data instanceof Put put) {
            map.put(put.key, put.value);
        }
    }

    @Override
    public void createSnapshot(ActorRef requester, Optional<OutputStream> copy) {
        if (copy.isPresent()) {
            try (DataOutputStream out = new DataOutputStream(copy.get())) {
                out.writeInt(map.size());
                for (Map.Entry<String, Integer> entry : map.entrySet()) {
                    out.writeUTF(entry.getKey());
                    out.writeInt(entry.getValue());
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        requester.tell(new CaptureSnapshotReply(new MapState(new TreeMap<>(map)), copy), getSelf());
    }

    @Override
    public Snapshot.State deserializeSnapshot(ByteSource bytes) throws IOException {
        TreeMap<String, Integer> saved = new TreeMap<>();
        try (DataInputStream in = new DataInputStream(bytes.openStream())) {
            for (int size = in.readInt(); size > 0; size--) {
                saved.put(in.readUTF(), in.readInt());
            }
        }
        return new MapState(saved);
    }

    @Override
    public void applySnapshot(Snapshot.State state) {
        map = state instanceof MapState saved ? new TreeMap<>(saved.map()) : new TreeMap<>();
    }

    @Override
    public void applyRecoverySnapshot(Snapshot.State state) {
        applySnapshot(state);
    }

    @Override
    protected RaftActorRecoveryCohort getRaftActorRecoveryCohort() {
        return this;
    }

    @Override
    protected RaftActorSnapshotCohort getRaftActorSnapshotCohort() {
        return this;
    }

    @Override
    protected Optional<ActorRef> getRoleChangeNotifier() {
        return Optional.empty();
    }

    @Override
    public Snapshot getRestoreFromSnapshot() {
        return null;
    }

    @Override
    public void startLogRecoveryBatch(int size) {}

    @Override
    public void applyCurrentLogRecoveryBatch() {}

    @Override
    protected void onRecoveryComplete() {}

    @Override
    protected void onStateChanged() {}
}
