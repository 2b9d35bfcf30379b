package dev.heddle.raft;

import dev.heddle.raft.client.ChangeMembership;
import dev.heddle.raft.client.RequestOutcome;
import dev.heddle.raft.client.TransferLeadership;
import dev.heddle.raft.config.RaftFeatures;
import dev.heddle.raft.config.RaftTimer;
import dev.heddle.raft.config.RaftTiming;
import dev.heddle.raft.log.ClientCommand;
import dev.heddle.raft.log.Entry;
import dev.heddle.raft.log.Log;
import dev.heddle.raft.storage.Recovered;
import java.util.ArrayList;
import java.util.List;

/** A single-server test fixture that holds the server's state and the effects of the last input. */
final class Server implements Effects {

    static final List<String> FOUR = List.of("n1", "n2", "n3", "n4");

    final List<String> sent = new ArrayList<>();
    final List<String> timers = new ArrayList<>();
    RaftState state;
    final Raft raft;
    long nowNanos;

    private Server(String name, List<String> servers, Recovered durable, Rules rules) {
        this(RaftSetup.figure2(name, servers, rules), durable);
    }

    Server(RaftSetup setup, Recovered durable) {
        raft = new Raft(setup);
        state = raft.start(durable, nowNanos, this);
    }

    /** Returns n1 as a follower in a four-server cluster, with the given term and log. */
    static Server inTerm(long term, Entry... log) {
        return with(Rules.correct(), term, log);
    }

    static Server with(Rules rules, long term, Entry... log) {
        return new Server("n1", FOUR, new Recovered(term, null, Log.of(log)), rules);
    }

    static Server of(List<String> servers) {
        return new Server(servers.get(0), servers, Recovered.nothing(), Rules.correct());
    }

    /**
     * Returns n1 as the leader of a four-server cluster in {@code previousTerm + 1}, elected by n2 and n3. No follower
     * has replied to its first heartbeat yet.
     */
    static Server leading(Rules rules, long previousTerm, Entry... log) {
        Server server = with(rules, previousTerm, log).expire(RaftTimer.ELECTION);
        return server.receive(new VoteReply(previousTerm + 1, "n2", true))
                .receive(new VoteReply(previousTerm + 1, "n3", true));
    }

    static Server leading(long previousTerm, Entry... log) {
        return leading(Rules.correct(), previousTerm, log);
    }

    static Entry entry(long term, String word) {
        return new Entry(term, "append " + word);
    }

    Server receive(RaftMessage message) {
        forget();
        state = raft.receive(state, message, nowNanos, this);
        return this;
    }

    Server expire(RaftTimer timer) {
        forget();
        state = raft.expired(state, timer, nowNanos, this);
        return this;
    }

    Server command(String text) {
        forget();
        state = raft.command(state, new ClientCommand(text), nowNanos, this);
        return this;
    }

    Server read(long requestId) {
        forget();
        state = raft.read(state, requestId, nowNanos, this);
        return this;
    }

    Server change(long requestId, String... servers) {
        forget();
        state = raft.changeMembership(state, new ChangeMembership(List.of(servers)), requestId, nowNanos, this);
        return this;
    }

    Server transferTo(String server) {
        forget();
        state = raft.transferLeadership(state, new TransferLeadership(server), this);
        return this;
    }

    /** Advances the server's clock. */
    Server afterMillis(long millis) {
        nowNanos += millis * 1_000_000;
        return this;
    }

    /** Returns n1 as a follower in a four-server cluster, with the given features, term and log. */
    static Server with(RaftFeatures features, long term, Entry... log) {
        return new Server(new RaftSetup("n1", FOUR, FOUR, features, RaftTiming.standard(), Rules.correct()),
                new Recovered(term, null, Log.of(log)));
    }

    /** Returns n1 with the given features as the leader of {@code previousTerm + 1}, elected by n2 and n3. */
    static Server leading(RaftFeatures features, long previousTerm, Entry... log) {
        Server server = with(features, previousTerm, log).afterMillis(1000).expire(RaftTimer.ELECTION);
        if (features.preVote()) {
            server.receive(new VoteReply(previousTerm + 1, "n2", true, RequestVote.Purpose.PRE_VOTE))
                    .receive(new VoteReply(previousTerm + 1, "n3", true, RequestVote.Purpose.PRE_VOTE));
        }
        return server.receive(new VoteReply(previousTerm + 1, "n2", true))
                .receive(new VoteReply(previousTerm + 1, "n3", true));
    }

    private void forget() {
        sent.clear();
        timers.clear();
    }

    @Override
    public void send(String peer, RaftMessage message) {
        sent.add(peer + " " + message);
    }

    @Override
    public void arm(RaftTimer timer) {
        timers.add("arm " + timer);
    }

    @Override
    public void cancel(RaftTimer timer) {
        timers.add("cancel " + timer);
    }

    @Override
    public void answer(long requestId, RequestOutcome answer) {
        boolean plain = answer instanceof RequestOutcome.Plain;
        sent.add(plain ? "read " + requestId + (answer == RequestOutcome.Plain.READ_NOW ? " confirmed" : " refused")
                : "change " + requestId + " " + answer);
    }
}
