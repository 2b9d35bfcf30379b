package dev.heddle.system.property;

import dev.heddle.harness.invariant.Reply;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The retries of one command in one recovery phase, and what each node has made of them. */
final class Retries {
    /** The nodes to which clients may send the command. */
    final List<Integer> receivers;
    private final BitSet asked = new BitSet();
    private final BitSet serving = new BitSet();
    /** The nodes whose last reply was a refusal that the scenario has declared. */
    private final BitSet followers = new BitSet();
    /** The last reply of each node that did not count as serving. */
    private final Map<Integer, Reply> refusals = new HashMap<>();
    private Optional<Reply> lastRefusal = Optional.empty();
    /** The nodes that have served the command before the first fault, and since the last refusal. */
    private final BitSet servingWithoutFaults = new BitSet();
    private int lastServerWithoutFaults = -1;
    /** True if several nodes have served the command side by side, which a change of leader does not explain. */
    private boolean hasSeveralServers;

    Retries(List<Integer> receivers) {
        this.receivers = receivers;
    }

    /** Returns the retries of the same command in the next recovery phase. */
    Retries forNextRound() {
        Retries next = new Retries(receivers);
        next.hasSeveralServers = hasSeveralServers;
        return next;
    }

    void sentTo(int node) {
        asked.set(node);
    }

    void servedBy(int node) {
        serving.set(node);
        // A node that refused first may have become the leader since.
        hasSeveralServers |= serving.stream().filter(server -> !refusals.containsKey(server)).count() > 1;
    }

    /** Records a reply to the command itself, and not to a retry, before the first fault. */
    void repliedWithoutFaults(int node, boolean hasServed) {
        if (!hasServed) {
            servingWithoutFaults.clear();
            return;
        }
        // A second server may be a new leader, but not if the first then serves again.
        hasSeveralServers |= servingWithoutFaults.get(node) && node != lastServerWithoutFaults;
        servingWithoutFaults.set(node);
        lastServerWithoutFaults = node;
    }

    /** @param asFollower true if the scenario has declared the reply to be a follower's refusal */
    void refusedBy(int node, Reply reply, boolean asFollower) {
        refusals.put(node, reply);
        followers.set(node, asFollower);
        lastRefusal = Optional.of(reply);
    }

    boolean wasSent() {
        return !asked.isEmpty();
    }

    boolean wasSentTo(int node) {
        return asked.get(node);
    }

    boolean isServed() {
        return !serving.isEmpty();
    }

    /** Returns the first node that has served the command. There must be one. */
    int server() {
        return serving.nextSetBit(0);
    }

    Optional<Reply> lastRefusal() {
        return lastRefusal;
    }

    Optional<Reply> refusalOf(int node) {
        return Optional.ofNullable(refusals.get(node));
    }

    /** Returns true if a node has served the command, or is a follower of another node that did. */
    boolean isSatisfiedWith(int node) {
        return serving.get(node) || (isServed() && followers.get(node));
    }

    /** Returns true if a node has replied, and only one node has ever served at a time, as a leader would. */
    boolean mayBeFollower(int node) {
        return refusals.containsKey(node) && !hasSeveralServers;
    }
}
