package dev.heddle.system.property;

import dev.heddle.harness.invariant.Reply;
import java.net.HttpURLConnection;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The retries of one command in one recovery phase, and what each node has made of them. */
final class Retries {
    /** Matches a reply that refers to the roles of nodes, such as {@code NotLeader[leader=n2]}. */
    private static final Pattern ROLE = Pattern.compile(
            "leader|follower|redirect|\\bmoved|primary(?!.?key)|secondary|master|standby|passive|read.?only.?replica",
            Pattern.CASE_INSENSITIVE);

    /** The nodes to which clients may send the command. */
    final List<Integer> receivers;
    private final BitSet asked = new BitSet();
    private final BitSet serving = new BitSet();
    /** The last reply of each node that did not count as serving. */
    private final Map<Integer, Reply> refusals = new HashMap<>();
    private Optional<Reply> lastRefusal = Optional.empty();

    Retries(List<Integer> receivers) {
        this.receivers = receivers;
    }

    void sentTo(int node) {
        asked.set(node);
    }

    void servedBy(int node) {
        serving.set(node);
    }

    void refusedBy(int node, Reply reply) {
        refusals.put(node, reply);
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

    /** Returns true if a node has served the command, or has left it to another node that did. */
    boolean isSatisfiedWith(int node) {
        if (serving.get(node)) {
            return true;
        }
        return isServed() && refusalOf(node).filter(this::leavesItToOthers).isPresent();
    }

    private boolean leavesItToOthers(Reply reply) {
        if (isRedirect(reply) || ROLE.matcher(reply.text()).find()) {
            return true;
        }
        // A follower need not give its reason. But if several nodes serve, then there is no leader to follow.
        boolean isDeliberate = !reply.error() || reply.status() == HttpURLConnection.HTTP_UNAVAILABLE;
        return isDeliberate && serving.cardinality() == 1;
    }

    private static boolean isRedirect(Reply reply) {
        return reply.status() >= HttpURLConnection.HTTP_MULT_CHOICE
                && reply.status() < HttpURLConnection.HTTP_BAD_REQUEST;
    }
}
