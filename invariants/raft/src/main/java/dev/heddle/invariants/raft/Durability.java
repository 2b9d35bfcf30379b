package dev.heddle.invariants.raft;

import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Violation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * Durability: a command that a client was told is committed survives any crash of a minority, and the crash and
 * recovery of all servers (the paper, §5.3 and §8; the thesis, §3.8).
 *
 * <p>The function {@code acknowledged} reads the index of the committed command from a reply. The entry is the one
 * that the replying server holds at this index at that moment. From then on
 * <ol>
 *   <li>each leader of a term above that server's term must hold the entry, and
 *   <li>when a server loses the entry in a crash, a majority must still hold it. A server that is down, or
 *       has the entry in a snapshot, counts as holding it.
 * </ol>
 * A server that acknowledges an index beyond the end of its log violates the property immediately. Durability is
 * stricter than Leader Completeness, which trusts commit indexes: it also fails when a majority has lost the entry but
 * has not elected a leader yet. Entries that are lost without a crash, such as by an actor that its supervisor
 * restarts, are left to the properties of Figure 3, which name the cause.
 *
 * <p>There are no false alarms. A server replies after applying the entry, so the entry was committed in a term not
 * above the server's, and the first rule is Leader Completeness (see that invariant for the proof). For the second
 * rule, a majority had the entry on disk before it was committed. Each of these servers discards it only in favor of
 * the entries of a later leader, which has it too, or of a snapshot that covers it. The second rule holds for one
 * membership only, so it is no longer applied once two servers have reported different memberships.
 */
final class Durability extends RaftProperty {
    static final String ID = "durability";

    /** An entry that a client was told is committed. */
    private static final class Promise {
        final ClientEvent response;
        final long index;
        final long entryTerm;
        final Object command;
        final long seenIn;
        /** The nodes that held the entry when last seen. */
        final BitSet holding = new BitSet();
        /** The nodes that lacked the entry when last seen. */
        final BitSet lacking = new BitSet();

        Promise(ClientEvent response, long index, RaftView view) {
            this.response = response;
            this.index = index;
            entryTerm = view.log().termAt(index);
            command = view.log().commandAt(index);
            seenIn = view.term();
        }

        boolean missingFrom(RaftLog log) {
            return index >= log.firstIndex() && (index > log.lastIndex() || log.termAt(index) != entryTerm
                    || !(command == null ? log.commandAt(index) == null : command.equals(log.commandAt(index))));
        }

        String text(Cluster cluster) {
            return Logs.text(entryTerm, command) + " at index " + index + ", which "
                    + cluster.name(response.node()) + " told " + response.client() + " is committed";
        }
    }

    private static final long NONE = -1;
    private static final Object NOTHING = new Object();
    private final ToLongFunction<String> acknowledged;
    private final List<Promise> promises = new ArrayList<>();
    private int seen;
    private final RaftLog[] logs;
    /** The nodes that have crashed since they were last seen up. */
    private final boolean[] crashed;
    /** The incarnation of each node when last seen. A restarted node may have lost acknowledged entries. */
    private final Object[] answering;
    /** The term in which each node was leader when last seen, or {@link #NONE} if it was not the leader. */
    private final long[] led;
    /** The membership that each node last reported, or {@link #NOTHING}. */
    private final Object[] shown;
    private boolean membersKnown;
    private Set<String> members;
    private boolean oneMembership = true;

    /** @param acknowledged returns the index at which a reply says a command is committed, or 0 for other replies */
    Durability(int nodes, ToLongFunction<String> acknowledged) {
        this.acknowledged = acknowledged;
        logs = new RaftLog[nodes];
        answering = new Object[nodes];
        crashed = new boolean[nodes];
        led = new long[nodes];
        shown = new Object[nodes];
        Arrays.fill(shown, NOTHING);
    }

    @Override
    boolean judged() {
        return !promises.isEmpty();
    }

    @Override
    Violation check(Cluster cluster, int node, RaftView view) {
        recordMembers(node, view.members());
        boolean recovered = crashed[node];
        crashed[node] = false;
        Violation violation = readReplies(cluster);
        answering[node] = view.incarnation();
        if (violation != null || promises.isEmpty()) {
            return violation;
        }
        RaftLog log = view.log();
        long leads = view.leader() ? view.term() : NONE;
        if (log == logs[node] && leads == led[node]) {
            return null;
        }
        logs[node] = log;
        led[node] = leads;
        for (Promise promise : promises) {
            violation = checkEntry(cluster, promise, node, view, recovered);
            if (violation != null) {
                return violation;
            }
        }
        return null;
    }

    /** Records new replies to clients. */
    private Violation readReplies(Cluster cluster) {
        List<ClientEvent> events = cluster.clients();
        Violation violation = null;
        while (seen < events.size() && violation == null) {
            ClientEvent event = events.get(seen++);
            if (event instanceof ClientEvent.Replied && cluster.view(event.node()) instanceof RaftView view) {
                long index = acknowledged.applyAsLong(event.text());
                violation = index == 0 ? null : promised(cluster, event, index, view);
            }
        }
        return violation;
    }

    private Violation promised(Cluster cluster, ClientEvent event, long index, RaftView view) {
        RaftLog log = view.log();
        if (index > log.lastIndex()) {
            if (answering[event.node()] != view.incarnation()) {
                return null;
            }
            String name = cluster.name(event.node());
            return new Violation(ID, List.of(name), "beyond-log", name + " told " + event.client()
                    + " that its command is committed at index " + index + ", but its log ends at " + log.lastIndex())
                    .showing(RaftView.LOG);
        } else if (index < log.firstIndex() || isKnown(index, log)) {
            return null;
        }
        Promise promise = new Promise(event, index, view);
        promises.add(promise);
        return checkAllNodes(cluster, promise);
    }

    /** Returns true if the log's entry is already known to be acknowledged. */
    private boolean isKnown(long index, RaftLog log) {
        return promises.stream().anyMatch(p -> p.index == index && !p.missingFrom(log));
    }

    private Violation checkAllNodes(Cluster cluster, Promise promise) {
        for (int node = 0; node < cluster.size(); node++) {
            if (cluster.view(node) instanceof RaftView view) {
                Violation violation = checkEntry(cluster, promise, node, view, false);
                if (violation != null) {
                    return violation;
                }
            }
        }
        return null;
    }

    private void recordMembers(int node, Set<String> own) {
        if (shown[node] == own) {
            return;
        }
        shown[node] = own;
        if (!membersKnown) {
            membersKnown = true;
            members = own;
        }
        oneMembership &= Objects.equals(members, own);
    }

    private Violation checkEntry(Cluster cluster, Promise promise, int node, RaftView view, boolean recovered) {
        boolean lacks = promise.missingFrom(view.log());
        boolean lost = lacks && recovered && promise.holding.get(node);
        promise.holding.set(node, !lacks);
        promise.lacking.set(node, lacks && (members == null || members.contains(cluster.name(node))));
        if (!lacks) {
            return null;
        }
        String name = cluster.name(node);
        if (view.leader() && view.term() > promise.seenIn) {
            return new Violation(ID, names(cluster, node, promise.response.node()), "leader",
                    name + ", leader of term " + view.term() + ", lacks " + promise.text(cluster))
                    .showing(RaftView.LEADER, RaftView.TERM);
        }
        int voters = members == null ? cluster.size() : members.size();
        int lacking = promise.lacking.cardinality();
        return !lost || !oneMembership || 2 * lacking < voters ? null : new Violation(
                ID, lackingNodes(cluster, promise), "majority",
                lacking + " of " + voters + " lack " + promise.text(cluster));
    }

    private static List<String> lackingNodes(Cluster cluster, Promise promise) {
        return promise.lacking.stream().mapToObj(cluster::name).toList();
    }

    @Override
    void down(int node) {
        logs[node] = null;
        crashed[node] = true;
        promises.forEach(promise -> promise.lacking.clear(node));
    }
}
