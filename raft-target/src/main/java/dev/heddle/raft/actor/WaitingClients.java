package dev.heddle.raft.actor;

import akka.actor.ActorRef;
import dev.heddle.raft.RaftState;
import dev.heddle.raft.Rules;
import dev.heddle.raft.client.ClientRead;
import dev.heddle.raft.client.ClientReply;
import dev.heddle.raft.client.RequestOutcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/** The clients waiting for a leader's reply, in request order. */
final class WaitingClients {

    /** A client whose entry has been appended. A membership change is complete when a later entry is applied. */
    private record Waiting(long index, long term, boolean change, ActorRef client) {}

    /** A client waiting for a read or, if {@code read} is null, for a membership change to be appended. */
    private record Request(ClientRead read, ActorRef client) {}

    private final List<Waiting> waiting = new ArrayList<>();
    private final Map<Long, Request> requests = new HashMap<>();
    private final Rules rules;
    private long lastRequestId;

    WaitingClients(Rules rules) {
        this.rules = rules;
    }

    /** Adds a client whose command was appended in this step. */
    void add(RaftState before, ActorRef client) {
        waiting.add(new Waiting(before.log().lastIndex() + 1, before.currentTerm(), false, client));
    }

    /**
     * Adds a client that is waiting for a read, or for a membership change if {@code read} is null. Returns its id.
     */
    long register(ClientRead read, ActorRef client) {
        requests.put(++lastRequestId, new Request(read, client));
        return lastRequestId;
    }

    /** Tracks clients whose membership change has been appended, until the entry is applied. */
    void trackAppendedChanges(List<Outbox.Addressed> answers, RaftState state) {
        for (Outbox.Addressed addressed : answers) {
            if (addressed.answer() instanceof RequestOutcome.Appended appended) {
                long term = state.log().termAt(appended.index());
                waiting.add(new Waiting(appended.index(), term, true, requests.remove(addressed.requestId()).client));
            }
        }
    }

    /**
     * Replies to the clients whose index has been applied. An entry from another term at that index means that a later
     * leader has replaced the client's entry, which can no longer be committed. If a snapshot covers the index, the
     * outcome is unknown and the client gets no reply.
     *
     * @param results the results of the commands applied in this step, in log order, ending at {@code lastApplied}
     */
    void answerApplied(RaftState state, String[] results, ActorRef self) {
        for (Iterator<Waiting> left = waiting.iterator(); left.hasNext();) {
            Waiting next = left.next();
            if (next.index > state.lastApplied()) {
                continue;
            }
            boolean known = next.index > state.log().baseIndex();
            ClientReply reply = known ? reply(state, next, results) : null;
            if (reply != null) {
                next.client.tell(reply, self);
            }
            if (reply != null || !known) {
                left.remove();
            }
        }
    }

    /** Returns the reply to a client whose index has been applied, or null if there is none yet. */
    private ClientReply reply(RaftState state, Waiting to, String[] results) {
        if (!rules.isCommitted(state.log(), to.index, to.term)) {
            return new ClientReply.NotLeader(state.leader());
        }
        if (to.change) {
            return changed(state, to);
        }
        String result = results[results.length - 1 - (int) (state.lastApplied() - to.index)];
        return new ClientReply.Committed(to.index, result);
    }

    private static ClientReply changed(RaftState state, Waiting change) {
        long index = state.log().membershipIndex();
        boolean settled = index >= change.index && index <= state.lastApplied() && !state.log().membership().joint();
        return settled ? new ClientReply.Committed(index) : null;
    }

    /** Replies to the client of the given request. Queries the state machine if the request is a confirmed read. */
    void answer(Outbox.Addressed addressed, RaftState state, AppliedState applied, ActorRef self) {
        if (addressed.answer() instanceof RequestOutcome.Appended) {
            return;
        }
        Request request = requests.remove(addressed.requestId());
        request.client.tell(replyTo(request, addressed.answer(), state, applied), self);
    }

    private static ClientReply replyTo(Request request, RequestOutcome answer, RaftState state, AppliedState applied) {
        if (answer instanceof RequestOutcome.Refused refused) {
            return new ClientReply.Refused(refused.reason());
        }
        if (answer == RequestOutcome.Plain.READ_NOW) {
            return new ClientReply.Result(applied.query(request.read.query()));
        }
        return new ClientReply.NotLeader(state.leaderHint());
    }
}
