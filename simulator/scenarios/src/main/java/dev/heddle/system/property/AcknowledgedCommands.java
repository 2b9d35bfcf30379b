package dev.heddle.system.property;

import dev.heddle.api.Commands;
import dev.heddle.api.ReadBack;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Query;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.load.LoadGenerator;
import dev.heddle.invariants.RecoveryPhaseMonitor;
import dev.heddle.system.command.ClientCommands;
import dev.heddle.system.command.KeptReply;
import dev.heddle.system.definition.Definition;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The invariant that acknowledged commands survive. During the recovery phase, clients read back the effect of each
 * acknowledged command, like the final reads of a Jepsen test.
 */
record AcknowledgedCommands(Definition scenario,
        ReadBack.Acknowledgements acknowledgements) implements Invariant {
    @Override
    public String id() {
        return "acknowledged-commands-survive";
    }

    @Override
    public Monitor newMonitor() {
        return new Reader();
    }

    @Override
    public String needs() {
        return "an execution with a complete recovery phase, and a reply for which the scenario returns a ReadBack";
    }

    /** An acknowledged command whose effect no query has confirmed yet in this round. */
    private static final class Unconfirmed {
        final ClientEvent command;
        final String acknowledgement;
        final Query query;
        final Predicate<Object> confirms;
        /** The operation numbers of the read-back queries sent after the acknowledgement. */
        final BitSet attempts = new BitSet();
        /** The last reply to such a query, or null. */
        String lastReply;

        Unconfirmed(ClientEvent command, String acknowledgement, Query query, Predicate<Object> confirms) {
            this.command = command;
            this.acknowledgement = acknowledgement;
            this.query = query;
            this.confirms = confirms;
        }
    }

    private final class Reader implements RecoveryPhaseMonitor {
        /** The commands of the workload, by operation. */
        private final Map<Integer, ClientEvent> commands = new HashMap<>();
        private final List<Unconfirmed> acknowledged = new ArrayList<>();
        private final List<Unconfirmed> unconfirmed = new ArrayList<>();
        /** True once queries are being sent; by then the round's workload has ended. */
        private boolean reading;
        private boolean confirmed;
        private boolean isUnderLoad;
        private int seen;

        @Override
        public boolean isRequiredOf(Cluster cluster) {
            return cluster.startedBeforeCommands() && RecoveryPhaseMonitor.super.isRequiredOf(cluster);
        }

        @Override
        public boolean awaits(Cluster cluster) {
            if (!isRequiredOf(cluster)) {
                return false;
            }
            readNewEvents(cluster);
            return !unconfirmed.isEmpty();
        }

        @Override
        public List<Query> queries(Cluster cluster) {
            readNewEvents(cluster);
            reading = true;
            return unconfirmed.stream().map(open -> open.query).distinct().toList();
        }

        @Override
        public Violation unmet(Cluster cluster) {
            readNewEvents(cluster);
            return unconfirmed.stream().filter(open -> !open.attempts.isEmpty()).findFirst()
                    .map(this::violation).orElse(null);
        }

        /** Reads all commands back again, because a fault can destroy what an earlier round confirmed. */
        @Override
        public void nextRound(Cluster cluster) {
            readNewEvents(cluster);
            unconfirmed.clear();
            for (Unconfirmed open : acknowledged) {
                open.attempts.clear();
                open.lastReply = null;
                unconfirmed.add(open);
            }
            reading = false;
        }

        @Override
        public boolean judged() {
            return confirmed;
        }

        private Violation violation(Unconfirmed lost) {
            return Violation.of(id(), List.of(), Clause.of("%s sent %s and got %s, but after recovery %s got %s",
                    lost.command.client(), lost.command.text(), lost.acknowledgement, lost.query.text(),
                    lost.lastReply == null ? Clause.of("no reply") : lost.lastReply));
        }

        private void readNewEvents(Cluster cluster) {
            assert seen <= cluster.clients().size() : "the history has shrunk";
            for (List<ClientEvent> events = cluster.clients(); seen < events.size(); seen++) {
                ClientEvent event = events.get(seen);
                if (!(event instanceof ClientEvent.Replied response)) {
                    onSent(event);
                } else if (KeptReply.isAbsent(response.reply())) {
                    onFailure(response);
                } else if (commands.containsKey(event.operation())) {
                    onCommandReply(commands.get(event.operation()), response.reply());
                } else {
                    onQueryReply(response, cluster.name(event.node()));
                }
            }
            assert unconfirmed.size() <= acknowledged.size() : "a command is read back without an acknowledgement";
        }

        private void onSent(ClientEvent event) {
            // Reading back a load's thousands of requests would be a second load.
            isUnderLoad |= event.client().equals(LoadGenerator.CLIENT);
            if (isUnderLoad) {
                return;
            }
            if (reading) {
                unconfirmed.stream().filter(open -> open.query.text().equals(event.text()))
                        .forEach(open -> open.attempts.set(event.operation()));
            } else if (!event.client().equals(Workload.PROBER) && !event.begins(ClientEvent.Role.SESSION)) {
                commands.put(event.operation(), event);
            }
        }

        private void onCommandReply(ClientEvent command, Reply response) {
            ClientCommands syntax = scenario.clientCommands();
            ReadBack readBack = acknowledgements.readBack(
                    syntax.command(command.text()), KeptReply.in(response), scenario.clientCommands().nobody());
            if (readBack != null) {
                Query query = query(readBack.query(), command);
                Unconfirmed open = new Unconfirmed(command, response.text(), query, readBack.confirms());
                acknowledged.add(open);
                unconfirmed.add(open);
            }
        }

        /** Returns the query for a command. The query for a session's call runs on the client's machine. */
        private Query query(Object query, ClientEvent command) {
            if (command.begins(ClientEvent.Role.CALL)) {
                return new Query(Workload.PROBER, List.of(scenario.nodes().get(command.node())),
                        scenario.clientCommands().calls().addQuery(command.operation(), query));
            }
            String text = scenario.clientCommands().queryText(query, command.text());
            return new Query(command.client(), receivers(text, command), text);
        }

        private void onFailure(ClientEvent.Replied failure) {
            unconfirmed.stream().filter(open -> open.attempts.get(failure.operation()))
                    .forEach(open -> open.lastReply = failure.text());
        }

        /**
         * Returns the nodes for a query. Prefers nodes that accept the command, especially the node that received it.
         */
        private List<String> receivers(String query, ClientEvent command) {
            Commands all = scenario.commands();
            List<String> nodes = new ArrayList<>(scenario.nodes());
            Collections.rotate(nodes, -command.node());
            List<String> forQuery =
                    preferring(nodes, node -> all.addresses(node) && !isClient(node)
                            && scenario.clientCommands().isLikelyReceiver(query, node));
            return preferring(forQuery, scenario.receiversLike(command)::contains);
        }

        private boolean isClient(String node) {
            return scenario.hasClients() && scenario.process(scenario.nodes().indexOf(node)).client != null;
        }

        private static List<String> preferring(List<String> nodes, Predicate<String> preferred) {
            return nodes.stream().anyMatch(preferred) ? nodes.stream().filter(preferred).toList() : nodes;
        }

        private void onQueryReply(ClientEvent.Replied response, String node) {
            for (Unconfirmed open : List.copyOf(unconfirmed)) {
                if (open.attempts.get(response.operation())) {
                    open.lastReply = response.text() + " from " + node;
                    if (open.confirms.test(KeptReply.in(response.reply()))) {
                        unconfirmed.remove(open);
                        confirmed = true;
                    }
                }
            }
        }
    }
}
