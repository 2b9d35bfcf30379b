package dev.heddle.harness.world;

import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Node;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The nodes that seem to lead a system in simulated time. Faults are aimed at them, and no verdict depends on them.
 *
 * <p>If neither the application nor its platform names a leader, it is the node that has lately opened the most
 * conversations with its peers. Counting messages would not do, because each request has a reply. A system without
 * such a node shows itself if the guess keeps changing before any fault. There is no guess from then on.
 */
public final class LeaderTracker {
    /** The silence between two nodes after which a message is not taken for a reply. */
    private static final long SILENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    /** The time in which a score decays to about a third. */
    private static final double MEMORY_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** The score that a leader needs, and the factor by which it must exceed those of all other nodes. */
    private static final double LEAD = 1.5;
    private static final long SAMPLE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long NAMED_SAMPLE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    /** The changes of the guess that the first election may cause. */
    private static final int CHANGES_AT_START = 1;

    /** The sources of knowledge, of which the best one so far is used. */
    private enum Source {
        TRAFFIC, PLATFORM, APPLICATION
    }

    /** The time of the last message between each two nodes, with the lower index first. */
    private final long[][] lastMessageNanos;
    private final double[] scores;
    private final BooleanSupplier isFaultFree;
    private long scoredNanos;
    private long sampledNanos;
    private Source source = Source.TRAFFIC;
    private List<Node> leaders = List.of();
    private long highestTerm;
    private int changes;
    private int changesWithoutFault;

    LeaderTracker(int nodes, BooleanSupplier isFaultFree) {
        this.isFaultFree = isFaultFree;
        lastMessageNanos = new long[nodes][nodes];
        scores = new double[nodes];
    }

    void clear() {
        Arrays.stream(lastMessageNanos).forEach(row -> Arrays.fill(row, 0));
        Arrays.fill(scores, 0);
        scoredNanos = 0;
        sampledNanos = 0;
        source = Source.TRAFFIC;
        leaders = List.of();
        changes = 0;
        changesWithoutFault = 0;
    }

    /** Returns the latest leader, followed by any nodes that coordinate only a part of the system. May be empty. */
    public List<Node> leaders() {
        return leaders;
    }

    /** Returns true if nobody has named the leader, so that it is only a guess from the traffic. */
    public boolean isInferred() {
        return source == Source.TRAFFIC;
    }

    /** Returns the number of times that a leader has taken over from another node. */
    public int changes() {
        return changes;
    }

    /** Records that the application has said who leads a term. A deposed leader may not know of the later terms. */
    void report(Node leader, long term) {
        if (source != Source.APPLICATION || term > highestTerm) {
            highestTerm = term;
            update(Source.APPLICATION, List.of(leader));
        }
    }

    /**
     * Asks the system for its leaders from time to time.
     *
     * @param isNamed true if they are the nodes that claim to lead
     */
    void sample(Supplier<List<Node>> ofSystem, boolean isNamed, long nowNanos) {
        if (source == Source.APPLICATION || nowNanos - sampledNanos < (isNamed ? NAMED_SAMPLE_NANOS : SAMPLE_NANOS)) {
            return;
        }
        sampledNanos = nowNanos;
        List<Node> named = ofSystem.get();
        if (!named.isEmpty()) {
            update(Source.PLATFORM, named);
        }
    }

    /** Records that a message has arrived. */
    void notice(Message message, long nowNanos) {
        if (source != Source.TRAFFIC || changesWithoutFault > CHANGES_AT_START || !message.isBetweenNodes()) {
            return;
        }
        Node from = message.from().requireNode();
        Node to = message.to().requireNode();
        if (from.isServer() || to.isServer()) {
            return;
        }
        long[] row = lastMessageNanos[Math.min(from.index(), to.index())];
        int column = Math.max(from.index(), to.index());
        boolean opensConversation = nowNanos - row[column] > SILENCE_NANOS;
        row[column] = nowNanos;
        if (opensConversation) {
            score(from, nowNanos);
        }
    }

    private void score(Node opener, long nowNanos) {
        double kept = StrictMath.exp((scoredNanos - nowNanos) / MEMORY_NANOS);
        scoredNanos = nowNanos;
        double bestOther = 1;
        for (int i = 0; i < scores.length; i++) {
            scores[i] *= kept;
            if (i != opener.index()) {
                bestOther = Math.max(bestOther, scores[i]);
            }
        }
        scores[opener.index()]++;
        if (opener != first() && scores[opener.index()] >= LEAD * bestOther) {
            guess(opener);
        }
    }

    private void guess(Node leader) {
        if (leaders.isEmpty() || !isFaultFree.getAsBoolean()) {
            update(Source.TRAFFIC, List.of(leader));
            return;
        }
        changesWithoutFault++;
        leaders = changesWithoutFault > CHANGES_AT_START ? List.of() : List.of(leader);
    }

    private @Nullable Node first() {
        return leaders.isEmpty() ? null : leaders.get(0);
    }

    private void update(Source newSource, List<Node> newLeaders) {
        if (newSource != source) {
            // Those were only guesses.
            changes = 0;
        } else if (!leaders.isEmpty() && newLeaders.get(0) != first()) {
            changes++;
        }
        source = newSource;
        leaders = newLeaders;
    }
}
