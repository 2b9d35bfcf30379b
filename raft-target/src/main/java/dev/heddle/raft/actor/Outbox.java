package dev.heddle.raft.actor;

import dev.heddle.raft.Effects;
import dev.heddle.raft.RaftMessage;
import dev.heddle.raft.client.RequestOutcome;
import dev.heddle.raft.config.RaftTimer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The effects of one step, held back until the step's state is durable; reused from step to step. Only the last
 * change to each timer takes effect.
 */
public final class Outbox implements Effects {

    /** A step's change to a timer. */
    enum Change {
        NONE, ARM, CANCEL
    }

    private final Change[] timers = new Change[RaftTimer.values().length];
    private final List<String> peers = new ArrayList<>();
    private final List<RaftMessage> messages = new ArrayList<>();
    private final List<Addressed> answers = new ArrayList<>();
    private boolean timersChanged;

    /** The reply to the request with this id. */
    public record Addressed(long requestId, RequestOutcome answer) {}

    Outbox() {
        Arrays.fill(timers, Change.NONE);
    }

    @Override
    public void send(String peer, RaftMessage message) {
        peers.add(peer);
        messages.add(message);
    }

    @Override
    public void arm(RaftTimer timer) {
        timers[timer.ordinal()] = Change.ARM;
        timersChanged = true;
    }

    @Override
    public void cancel(RaftTimer timer) {
        timers[timer.ordinal()] = Change.CANCEL;
        timersChanged = true;
    }

    @Override
    public void answer(long requestId, RequestOutcome answer) {
        answers.add(new Addressed(requestId, answer));
    }

    /** Returns the replies in the order they were added. */
    List<Addressed> answers() {
        return answers;
    }

    /** Returns the number of messages, which are numbered from 0 in send order. */
    int size() {
        return messages.size();
    }

    String peer(int number) {
        return peers.get(number);
    }

    RaftMessage message(int number) {
        return messages.get(number);
    }

    boolean timersChanged() {
        return timersChanged;
    }

    Change change(RaftTimer timer) {
        return timers[timer.ordinal()];
    }

    /** Clears all effects, for the next step. */
    void clear() {
        answers.clear();
        peers.clear();
        messages.clear();
        if (timersChanged) {
            Arrays.fill(timers, Change.NONE);
            timersChanged = false;
        }
    }
}
