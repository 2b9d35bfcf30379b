package dev.heddle.raft;

import dev.heddle.raft.client.ChangeMembership;
import dev.heddle.raft.client.RequestOutcome;
import dev.heddle.raft.client.TransferLeadership;
import dev.heddle.raft.config.RaftTimer;
import dev.heddle.raft.log.ClientCommand;
import dev.heddle.raft.log.Membership;
import dev.heddle.raft.quorum.Votes;
import dev.heddle.raft.storage.Recovered;
import java.util.List;

/**
 * The Raft algorithm of one server, as a function from a state and an input to the next state and its effects. It has
 * no state of its own and reads no clock: {@code nowNanos} is the server's monotonic time, with an arbitrary origin.
 *
 * <p>This class dispatches inputs to {@link Elections}, {@link Replication} (leaders), {@link FollowerReplication}
 * (followers), {@link Snapshots}, {@link Reads}, {@link MembershipChanges} and {@link Terms}.
 */
public final class Raft {

    /** The maximum number of entries in one AppendEntries. */
    static final int MAX_BATCH_SIZE = 16;

    private final ServerPositions cluster;
    private final Rules rules;
    private final Votes noVotes;
    private final Terms terms;
    private final Snapshots snapshots;
    private final FollowerReplication follower;
    private final Replication replication;
    private final Elections elections;
    private final MembershipChanges changes;

    public Raft(RaftSetup setup) {
        this.cluster = new ServerPositions(setup);
        this.rules = setup.rules();
        this.noVotes = rules.noVotes();
        this.terms = new Terms(setup);
        this.snapshots = new Snapshots(setup, cluster, terms);
        this.follower = new FollowerReplication(setup, terms);
        this.replication = new Replication(setup, cluster, terms, snapshots);
        this.elections = new Elections(setup, cluster, terms, replication);
        this.changes = new MembershipChanges(setup, cluster, replication);
    }

    /** Starts a server as a follower that waits for a leader (§5.2). */
    public RaftState start(Recovered durable, long nowNanos, Effects effects) {
        effects.arm(RaftTimer.ELECTION);
        long applied = rules.appliedAtStart(durable.log());
        return terms.started(RaftState.started(durable, applied, noVotes, cluster.size()), nowNanos);
    }

    /** Handles a message from another server. */
    public RaftState receive(RaftState before, RaftMessage message, long nowNanos, Effects effects) {
        RaftState state = terms.observe(before, terms.termOf(before, message, nowNanos), effects);
        if (message instanceof AppendEntries request) {
            return follower.appendEntries(state, request, nowNanos, effects);
        }
        if (message instanceof AppendEntriesReply reply) {
            return changes.answered(
                    replication.appendEntriesReply(state, reply, nowNanos, effects), reply, nowNanos, effects);
        }
        if (message instanceof RequestVote request) {
            return elections.requestVote(before, state, request, nowNanos, effects);
        }
        if (message instanceof VoteReply reply) {
            return elections.voteReply(state, reply, nowNanos, effects);
        }
        if (message instanceof InstallSnapshot request) {
            return snapshots.install(state, request, nowNanos, effects);
        }
        if (message instanceof InstallSnapshotReply reply) {
            return changes.answered(
                    replication.installSnapshotReply(state, reply, nowNanos, effects), reply, nowNanos, effects);
        }
        return message instanceof TimeoutNow request
                ? elections.timeoutNow(state, request, nowNanos, effects)
                : ((PrivateMessage) message).handle(state, effects);
    }

    /** Handles the expiry of a timer. */
    public RaftState expired(RaftState state, RaftTimer timer, long nowNanos, Effects effects) {
        boolean leads = state.role() == Role.LEADER;
        return switch (timer) {
            case ELECTION -> leads
                    ? changes.electionTimeout(replication.electionTimeout(state, effects), effects)
                    : elections.timeout(state, nowNanos, effects);
            case HEARTBEAT -> leads ? replication.heartbeat(state, nowNanos, effects) : state;
            case RETRY -> {
                if (leads) {
                    yield replication.retry(state, effects);
                }
                if (state.role() != Role.FOLLOWER) {
                    elections.retry(state, effects);
                }
                yield state;
            }
        };
    }

    /**
     * Appends a client's command (§5.3). Returns {@code state} unchanged if this server is not the leader or is
     * transferring its leadership.
     */
    public RaftState command(RaftState state, ClientCommand command, long nowNanos, Effects effects) {
        return acceptsCommands(state) ? replication.append(state, command, nowNanos, effects) : state;
    }

    private static boolean acceptsCommands(RaftState state) {
        return state.role() == Role.LEADER && state.leadership().transferTo() == null;
    }

    /** Handles a client's read (thesis §6.4), which is answered through {@link Effects#answer} now or later. */
    public RaftState read(RaftState state, long requestId, long nowNanos, Effects effects) {
        if (state.role() != Role.LEADER) {
            effects.answer(requestId, RequestOutcome.Plain.NOT_LEADER);
            return state;
        }
        return replication.read(state, requestId, nowNanos, effects);
    }

    /** Returns the reason why the membership cannot be changed now, or null if it can. */
    private String refusal(RaftState state, ChangeMembership change) {
        List<String> target = change.servers();
        if (target.isEmpty() || target.stream().distinct().count() != target.size()
                || !target.stream().allMatch(cluster::knows)) {
            return "members must be servers of the cluster, each named once: " + target;
        }
        if (state.leadership().catchUp() != null) {
            return "a change is under way: to members=" + state.leadership().catchUp().target();
        }
        Membership latest = state.log().membership();
        boolean underWay = latest != null
                && (latest.joint() || state.log().membershipIndex() > state.commitIndex());
        return underWay ? "a change is under way: " + latest : null;
    }

    /**
     * Starts a membership change if this server is the leader and the change is possible (§6). The request is answered
     * through {@link Effects#answer}: immediately, or after new servers have been brought up to date.
     */
    public RaftState changeMembership(
            RaftState state, ChangeMembership change, long requestId, long nowNanos, Effects effects) {
        String refusal = state.role() == Role.LEADER ? refusal(state, change) : null;
        if (refusal != null || !acceptsCommands(state)) {
            effects.answer(requestId,
                    refusal != null ? new RequestOutcome.Refused(refusal) : RequestOutcome.Plain.NOT_LEADER);
            return state;
        }
        return changes.begin(state, change, requestId, nowNanos, effects);
    }

    /** Returns the reason for refusing the transfer, or null if its target is valid. */
    public String refusal(RaftState state, TransferLeadership transfer) {
        boolean possible = !transfer.to().equals(cluster.self())
                && cluster.membership(state.log().membership()).contains(transfer.to());
        return possible ? null : "the leadership goes to another member, not to " + transfer.to();
    }

    /**
     * Starts a leadership transfer (thesis §3.10). Returns {@code state} unchanged if this server is not the leader or
     * the target is invalid.
     */
    public RaftState transferLeadership(RaftState state, TransferLeadership transfer, Effects effects) {
        return state.role() == Role.LEADER && refusal(state, transfer) == null
                ? replication.transfer(
                        changes.abort(state, "the leadership is handed over to " + transfer.to(), effects),
                        transfer.to(), effects)
                : state;
    }

    /** Replaces the applied part of the log with a snapshot of the state machine (§7). */
    public RaftState compact(RaftState state, String data) {
        return snapshots.take(state, data);
    }

    /** Returns the membership that this server uses (§6). */
    public Membership membership(RaftState state) {
        return cluster.membership(state.log().membership());
    }
}
