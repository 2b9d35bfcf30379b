package dev.heddle.raft.actor;

import akka.actor.AbstractActorWithTimers;
import akka.actor.ActorRef;
import akka.actor.Props;
import dev.heddle.raft.Raft;
import dev.heddle.raft.RaftMessage;
import dev.heddle.raft.RaftState;
import dev.heddle.raft.Role;
import dev.heddle.raft.client.ChangeMembership;
import dev.heddle.raft.client.ClientRead;
import dev.heddle.raft.client.ClientReply;
import dev.heddle.raft.client.TransferLeadership;
import dev.heddle.raft.config.RaftTimer;
import dev.heddle.raft.log.ClientCommand;
import dev.heddle.raft.log.Log;
import dev.heddle.raft.log.Membership;
import dev.heddle.raft.machine.StateMachine;
import dev.heddle.raft.storage.Recovered;
import dev.heddle.raft.storage.StorageException;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/**
 * An actor that runs one server of a Raft cluster. It makes the state of {@link Raft} durable, and only then sends
 * messages, sets timers, applies committed entries and replies to clients.
 *
 * <p>It accepts {@link RaftMessage} from other servers, and {@link ClientCommand},
 * {@link ClientRead}, {@link ChangeMembership} and {@link TransferLeadership} from clients, which receive a
 * {@link ClientReply}. It stops if its storage throws a {@link StorageException}. Exceptions from the state machine are
 * left to the supervisor; a restarted server recovers from its storage.
 */
public final class RaftActor extends AbstractActorWithTimers {

    private static final List<RaftTimer> TIMERS = List.of(RaftTimer.values());

    private final RaftConfig config;
    private final Raft raft;
    private final AppliedState applied;
    private final boolean needsClock;
    private final Outbox outbox = new Outbox();
    private final WaitingClients clients;
    private final Random random = new Random();
    private final long electionMinMillis;
    private final int electionSpreadMillis;
    private RaftState state;

    /** Creates the actor. Use {@link #props(RaftConfig)} outside tests. */
    public RaftActor(RaftConfig config) {
        this.config = config;
        this.raft = new Raft(config.setup());
        this.applied = new AppliedState(config.stateMachine().get(), config.rules());
        this.clients = new WaitingClients(config.rules());
        this.needsClock = config.features().needClock();
        this.electionMinMillis = config.timing().electionMin().toMillis();
        this.electionSpreadMillis =
                Math.toIntExact(config.timing().electionMax().toMillis() - electionMinMillis);
    }

    /** Returns the props of an actor for this server. */
    public static Props props(RaftConfig config) {
        return Props.create(RaftActor.class, () -> new RaftActor(config));
    }

    /**
     * Returns the server's state, or null before the actor has started. Must not be called while the actor is
     * processing a message.
     */
    public RaftState state() {
        return state;
    }

    /** Returns the state machine of this incarnation. */
    public StateMachine stateMachine() {
        return applied.machine();
    }

    /** Returns the membership that this server uses (§6), or null before the actor has started. */
    public Membership membership() {
        return state == null ? null : raft.membership(state);
    }

    @Override
    public void preStart() {
        try {
            Recovered recovered = config.storage().recover();
            RaftState started = raft.start(recovered, nowNanos(), outbox);
            if (recovered.log().snapshot() != null) {
                applied.restore(recovered.log().snapshot().data());
            }
            state = started;
            releaseEffects();
        } catch (StorageException e) {
            stop(e);
        }
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder().matchAny(this::handle).build();
    }

    /** Returns the server's local time, or 0 if no enabled feature needs a clock. */
    private long nowNanos() {
        return needsClock ? System.nanoTime() : 0;
    }

    private void handle(Object input) {
        outbox.clear();
        RaftState before = state;
        if (input instanceof RaftTimer timer) {
            finish(before, raft.expired(before, timer, nowNanos(), outbox));
        } else if (input instanceof RaftMessage message) {
            finish(before, raft.receive(before, message, nowNanos(), outbox));
        } else if (input instanceof ClientCommand command) {
            finishAppending(before, raft.command(before, command, nowNanos(), outbox));
        } else if (input instanceof ClientRead read) {
            finish(before, raft.read(before, clients.register(read, getSender()), nowNanos(), outbox));
        } else if (input instanceof ChangeMembership change) {
            long requestId = clients.register(null, getSender());
            finish(before, raft.changeMembership(before, change, requestId, nowNanos(), outbox));
        } else if (input instanceof TransferLeadership transfer) {
            handleTransfer(before, transfer);
        } else {
            unhandled(input);
        }
    }

    private void answer(ClientReply reply) {
        getSender().tell(reply, getSelf());
    }

    /** Completes a step that may have appended an entry for a client. */
    private void finishAppending(RaftState before, RaftState after) {
        if (after == before) {
            answer(new ClientReply.NotLeader(before.leaderHint()));
            return;
        }
        clients.add(before, getSender());
        finish(before, after);
    }

    private void handleTransfer(RaftState before, TransferLeadership transfer) {
        if (before.role() != Role.LEADER) {
            answer(new ClientReply.NotLeader(before.leader()));
            return;
        }
        String refusal = raft.refusal(before, transfer);
        answer(refusal == null ? new ClientReply.TransferBegun(transfer.to()) : new ClientReply.Refused(refusal));
        finish(before, raft.transferLeadership(before, transfer, outbox));
    }

    /**
     * Ends a step. The order matters: effects must wait until the state is durable (Figure 2), and clients receive
     * replies only after their entries have been applied (§5.3).
     */
    private void finish(RaftState before, RaftState after) {
        if (!makeDurable(before, after)) {
            return;
        }
        releaseEffects();
        clients.trackAppendedChanges(outbox.answers(), after);
        if (after.lastApplied() > before.lastApplied()) {
            apply(before.lastApplied(), after);
        }
        for (Outbox.Addressed answer : outbox.answers()) {
            clients.answer(answer, after, applied, getSelf());
        }
        int compactEvery = config.features().compactEvery();
        if (compactEvery > 0 && after.lastApplied() - after.log().baseIndex() >= compactEvery) {
            makeDurable(after, raft.compact(after, applied.snapshot()));
        }
    }

    /** Persists and adopts the new state. Stops the server and returns false if the storage fails. */
    private boolean makeDurable(RaftState before, RaftState after) {
        if (after == before) {
            return true;
        }
        try {
            config.rules().persist(before, after, config.storage());
            state = after;
            return true;
        } catch (StorageException e) {
            stop(e);
            return false;
        }
    }

    /** Stops this server and discards the step's effects, because the state may be only partially written. */
    private void stop(StorageException reason) {
        getContext().getSystem().log().error(reason, "{} is stopping because its storage failed", config.self());
        getContext().stop(getSelf());
    }

    private void releaseEffects() {
        for (int i = 0; i < outbox.size(); i++) {
            send(outbox.peer(i), outbox.message(i));
        }
        if (outbox.timersChanged()) {
            for (RaftTimer timer : TIMERS) {
                set(timer, outbox.change(timer));
            }
        }
    }

    private void send(String peer, RaftMessage message) {
        ActorRef actor = config.peers().apply(peer);
        if (actor != null) {
            actor.tell(message, getSelf());
        }
    }

    private void set(RaftTimer timer, Outbox.Change change) {
        switch (change) {
            case NONE -> {}
            case CANCEL -> getTimers().cancel(timer);
            case ARM -> {
                switch (timer) {
                    case ELECTION -> getTimers().startSingleTimer(timer, timer, electionTimeout());
                    case HEARTBEAT -> getTimers().startTimerWithFixedDelay(timer, timer, config.timing().heartbeat());
                    case RETRY -> getTimers().startTimerWithFixedDelay(timer, timer, config.timing().retry());
                }
            }
        }
    }

    private Duration electionTimeout() {
        return Duration.ofMillis(electionMinMillis + random.nextInt(electionSpreadMillis + 1));
    }

    /** Applies newly committed entries, first restoring the snapshot if it is ahead of the state machine. */
    private void apply(long alreadyApplied, RaftState after) {
        Log log = after.log();
        if (log.baseIndex() > alreadyApplied) {
            applied.restore(log.snapshot().data());
        }
        long first = Math.max(alreadyApplied, log.baseIndex()) + 1;
        String[] results = new String[(int) (after.lastApplied() - first) + 1];
        for (long index = first; index <= after.lastApplied(); index++) {
            results[(int) (index - first)] = applied.apply(index, log.entryAt(index).command());
        }
        clients.answerApplied(after, results, getSelf());
    }
}
