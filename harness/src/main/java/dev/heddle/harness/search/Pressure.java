package dev.heddle.harness.search;

import dev.heddle.harness.inject.command.OperatorAction;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The measure of how hard some executions in simulated time have pushed a system of several nodes. All counts are sums.
 *
 * @param withLeader the number of executions in which a node seemed to lead
 * @param requests the clients' requests before the recovery phases; a session counts as one
 * @param actions the operator's commands
 */
public record Pressure(long executions, long withLeader, long leaderChanges, long restarts, Served requests,
        Served actions) {
    public static final Pressure NONE = new Pressure(0, 0, 0, 0, new Served(0, 0), new Served(0, 0));

    /** The share of served requests below which a system has hardly served. Followers refuse many in any case. */
    private static final double LOW_SHARE = 0.05;

    /** The number of some commands, and of those among them that have succeeded. */
    public record Served(long sent, long succeeded) {
        Served plus(Served other) {
            return new Served(sent + other.sent, succeeded + other.succeeded);
        }
    }

    /** Returns the pressure in the execution that has just ended. */
    static Pressure of(World world) {
        List<Node> members = world.nodes().stream().filter(node -> !node.isServer()).toList();
        if (!world.simulated() || members.size() < 2) {
            return NONE;
        }
        long restarts = members.stream().mapToLong(node -> Math.max(0, node.incarnation() - 1)).sum();
        return new Pressure(1, world.leadership().leaders().isEmpty() ? 0 : 1, world.leadership().changes(), restarts,
                count(world.clients(), false), count(world.clients(), true));
    }

    private static Served count(List<ClientEvent> events, boolean ofOperator) {
        BitSet sent = new BitSet();
        BitSet succeeded = new BitSet();
        for (ClientEvent event : events) {
            if (event instanceof ClientEvent.Replied reply) {
                if (!reply.error() && !reply.reply().rejection()) {
                    succeeded.set(event.operation());
                }
            } else if (!event.begins(ClientEvent.Role.CALL) && !event.client().equals(Workload.PROBER)
                    && event.client().equals(OperatorAction.CLIENT) == ofOperator) {
                sent.set(event.operation());
            }
        }
        succeeded.and(sent);
        return new Served(sent.cardinality(), succeeded.cardinality());
    }

    Pressure plus(Pressure other) {
        return new Pressure(executions + other.executions, withLeader + other.withLeader,
                leaderChanges + other.leaderChanges, restarts + other.restarts, requests.plus(other.requests),
                actions.plus(other.actions));
    }

    /** Returns the averages in one line, or empty if nothing was measured. */
    public Optional<String> line() {
        if (executions == 0) {
            return Optional.empty();
        }
        StringBuilder line = new StringBuilder("per execution: ");
        if (hasLeader()) {
            line.append(mean(leaderChanges)).append(" changes of leader, ");
        }
        line.append(mean(restarts)).append(" restarts");
        if (requests.sent > 0) {
            line.append(", ").append(ratio(requests)).append(" requests served");
        }
        if (actions.sent > 0) {
            line.append(", ").append(ratio(actions)).append(" operator's actions done");
        }
        return Optional.of(line.toString());
    }

    /** Returns the clauses that say why the executions were too gentle or too harsh to show much. */
    public List<String> weaknesses(boolean expectsReplies) {
        List<String> clauses = new ArrayList<>();
        if (expectsReplies && requests.succeeded < LOW_SHARE * requests.sent) {
            clauses.add("the system was hardly ever serving; shorten its timeouts, or raise runsFor");
        }
        if (hasLeader() && leaderChanges == 0) {
            clauses.add(
                    "the leader never changed; tolerate CRASH or PARTITION, shorten the timeouts, or raise runsFor");
        }
        if (actions.sent > 0 && actions.succeeded == 0) {
            clauses.add("none of the operator's actions succeeded");
        }
        return clauses;
    }

    private boolean hasLeader() {
        return 2 * withLeader > executions;
    }

    private String ratio(Served served) {
        return mean(served.succeeded) + " of " + mean(served.sent);
    }

    private String mean(long sum) {
        return String.format(Locale.ROOT, "%.1f", (double) sum / executions);
    }
}
