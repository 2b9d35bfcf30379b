package dev.heddle.system.property;

import dev.heddle.harness.invariant.Reply;
import java.net.HttpURLConnection;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The retries of one command in one recovery phase, and what each node has made of them. */
final class Retries {
    /** Matches the words by which a reply refers to the roles of nodes, as in {@code NotLeader[leader=n2]}. */
    private static final Pattern ROLE = Pattern.compile("\\b((not|non)?leader(ship)?|follower|redirect\\w*|moved"
            + "|primary(?! key)|secondary|master|standby|passive|read only replica)\\b");
    private static final Pattern WORD_BOUNDARY =
            Pattern.compile("[^a-zA-Z]+|(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])");

    private final String command;
    /** The nodes to which clients may send the command. */
    final List<Integer> receivers;
    private final BitSet asked = new BitSet();
    private final BitSet serving = new BitSet();
    /** The last reply of each node that did not count as serving. */
    private final Map<Integer, Reply> refusals = new HashMap<>();
    private Optional<Reply> lastRefusal = Optional.empty();
    /** True if all receivers have served the command in an earlier recovery phase. */
    private boolean hasEqualReceivers;

    Retries(String command, List<Integer> receivers) {
        this.command = command;
        this.receivers = receivers;
    }

    /** Returns the retries of the same command in the next recovery phase. */
    Retries forNextRound() {
        Retries next = new Retries(command, receivers);
        next.hasEqualReceivers = hasEqualReceivers || (refusals.isEmpty() && receivers.stream().allMatch(serving::get));
        return next;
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

    /** Returns true if a node is excused as a follower, although its refusal does not say that it is one. */
    boolean assumesFollower() {
        return refusals.keySet().stream()
                .anyMatch(node -> !serving.get(node) && isSatisfiedWith(node) && !givesReason(refusals.get(node)));
    }

    private boolean givesReason(Reply reply) {
        return isRedirect(reply) || namesRole(reply);
    }

    private boolean leavesItToOthers(Reply reply) {
        if (givesReason(reply)) {
            return true;
        }
        // A follower need not give its reason. But if several nodes serve, then there is no leader to follow.
        boolean isDeliberate = !reply.error() || reply.status() == HttpURLConnection.HTTP_UNAVAILABLE;
        return isDeliberate && serving.cardinality() == 1 && !hasEqualReceivers;
    }

    /** Returns true if a reply names a role, other than by quoting the command. */
    private boolean namesRole(Reply reply) {
        String words = WORD_BOUNDARY.matcher(reply.text().replace(command, "")).replaceAll(" ");
        return ROLE.matcher(words.toLowerCase(Locale.ROOT)).find();
    }

    private static boolean isRedirect(Reply reply) {
        return reply.status() >= HttpURLConnection.HTTP_MULT_CHOICE
                && reply.status() < HttpURLConnection.HTTP_BAD_REQUEST;
    }
}
