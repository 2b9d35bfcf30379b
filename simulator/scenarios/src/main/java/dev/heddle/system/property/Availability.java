package dev.heddle.system.property;

import dev.heddle.api.Property;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Evidence;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Query;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.load.ReplyKind;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.RequestKinds;
import dev.heddle.harness.world.load.LoadGenerator;
import dev.heddle.invariants.RecoveryPhaseMonitor;
import dev.heddle.system.command.SessionCalls;
import dev.heddle.system.definition.Definition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The invariant behind {@link Property#staysAvailable}.
 *
 * @param serves accepts the replies that count
 * @param isFollowerRefusal accepts the replies by which a follower refuses; empty if the scenario declares none
 */
record Availability(Definition scenario, Duration limit, Predicate<ClientEvent.Replied> serves,
        Optional<Predicate<ClientEvent.Replied>> isFollowerRefusal) implements Invariant {

    private static final String HOW_TO_DECLARE =
            "if this is how a follower refuses, declare it in the scenario with followersRefuseWith(reply -> ...)";

    @Override
    public String id() {
        return "available";
    }

    @Override
    public Monitor newMonitor() {
        return new AvailabilityMonitor();
    }

    @Override
    public String needs() {
        return "a singleton that has started, or a command in an execution with a complete recovery phase";
    }

    private final class AvailabilityMonitor implements RecoveryPhaseMonitor {
        /** The first command sent with each distinct text. */
        private final Map<String, ClientEvent> commands = new LinkedHashMap<>();
        /** The retries of each command in this round's recovery phase, by the command's text. */
        private final Map<String, Retries> retries = new LinkedHashMap<>();
        /** The texts of the running sessions, by operation. */
        private final Map<Integer, String> openSessions = new HashMap<>();

        /** The texts of the sessions whose last run has succeeded, oldest first. */
        private final List<String> servedSessions = new ArrayList<>();
        /** The retries that were sent, by operation. If a scenario names its operations, several have the same. */
        private final Map<Integer, List<ClientEvent>> sent = new HashMap<>();
        /** The commands that were sent before the first fault, by operation. */
        private final Map<Integer, ClientEvent> sentWithoutFaults = new HashMap<>();
        /** The nodes that must serve: those that are ready, and became so in time. */
        private final BitSet required = new BitSet();
        /** The time at which each singleton was last seen running. */
        private final Map<String, Long> singletons = new TreeMap<>();

        private final RecoveryPhaseMonitor reader =
                scenario.readBacks == null ? null : (RecoveryPhaseMonitor) scenario.readBacks.newMonitor();
        private boolean confirmed;
        private long calmSinceNanos;
        private long checkedNanos;
        private boolean retrying;
        /** The time in this round after which a node that becomes ready has too little time left to serve. */
        private long latestArrivalNanos;
        private int seen;
        /** The number of client events before the first fault. */
        private int eventsWithoutFaults;

        /** Checks the nodes and the singletons once per second. */
        @Override
        public Violation afterStep(Cluster cluster, int acted) {
            if (cluster.faultFree()) {
                eventsWithoutFaults = cluster.clients().size();
            }
            long now = cluster.nowNanos();
            if (!scenario.hasProcesses() || now - checkedNanos < TimeUnit.SECONDS.toNanos(1)) {
                return null;
            }
            checkedNanos = now;
            updateRequiredNodes(cluster);
            List<ProcessView> views = IntStream.range(0, cluster.size()).mapToObj(cluster::view)
                    .map(ProcessView.class::cast).toList();
            views.stream().filter(Objects::nonNull).flatMap(view -> view.singletons().stream())
                    .forEach(name -> singletons.put(name, now));
            if (hasHealthyMajority(cluster, views)) {
                calmSinceNanos = Math.max(calmSinceNanos, cluster.lastFaultNanos());
            } else {
                calmSinceNanos = now;
            }
            for (Map.Entry<String, Long> singleton : singletons.entrySet()) {
                long missingSinceNanos = Math.max(calmSinceNanos, singleton.getValue());
                if (now - missingSinceNanos > limit.toNanos()) {
                    return missing(singleton.getKey());
                }
            }
            return null;
        }

        private Violation missing(String singleton) {
            return new Violation(id(), List.of(), "singleton", "the singleton " + singleton + " has not run for "
                    + Form.seconds(limit.toNanos()) + ", although a majority of the nodes were healthy")
                    .identifiedBy(List.of(singleton));
        }

        /**
         * Returns true if a majority of nodes are mutually reachable members, and no other running node can reach them.
         */
        private boolean hasHealthyMajority(Cluster cluster, List<ProcessView> views) {
            int[] members = IntStream.range(0, cluster.size()).filter(scenario::canBeMember).toArray();
            int[] running = IntStream.of(members).filter(node -> views.get(node) != null).toArray();
            for (int center : running) {
                int[] group = IntStream.of(running).filter(node -> cluster.connected(center, node)).toArray();
                long upCount = IntStream.of(group).filter(node -> views.get(node).isUp(cluster.name(node))).count();
                if (upCount * 2 > members.length && isCleanlySeparated(cluster, center, group, running)) {
                    return true;
                }
            }
            return false;
        }

        /** Returns true if each node of a group has the same links as its center, in both directions. */
        private static boolean isCleanlySeparated(Cluster cluster, int center, int[] group, int[] running) {
            for (int other : running) {
                boolean isInGroup = cluster.connected(center, other);
                for (int node : group) {
                    if (cluster.connected(node, other) != isInGroup || cluster.connected(other, node) != isInGroup) {
                        return false;
                    }
                }
            }
            return true;
        }

        private void readNewEvents(Cluster cluster) {
            assert seen <= cluster.clients().size() : "the history has shrunk";
            for (List<ClientEvent> events = cluster.clients(); seen < events.size(); seen++) {
                ClientEvent event = events.get(seen);
                if (event instanceof ClientEvent.Replied reply) {
                    noteRetry(reply);
                    noteSession(reply);
                } else {
                    onSent(event);
                }
                if (seen < eventsWithoutFaults) {
                    noteWithoutFaults(event);
                }
            }
            assert retries.size() == commands.size() : "a command is retried that no client has sent";
        }

        private void noteWithoutFaults(ClientEvent event) {
            if (!(event instanceof ClientEvent.Replied reply)) {
                sentWithoutFaults.put(event.operation(), event);
                return;
            }
            ClientEvent command = sentWithoutFaults.remove(reply.operation());
            if (command != null && retries.containsKey(command.text())) {
                retries.get(command.text()).repliedWithoutFaults(command.node(), !reply.error() && serves.test(reply));
            }
        }

        private void onSent(ClientEvent event) {
            if (event.begins(ClientEvent.Role.CALL)) {
                // A session is retried as a whole, because its calls depend on each other.
                return;
            }
            if (retrying) {
                onRetry(event);
            } else if (isOwnCommand(event) && !commands.containsKey(event.text())) {
                commands.put(event.text(), event);
                retries.put(event.text(), newRetries(event));
            }
            if (event.begins(ClientEvent.Role.SESSION) && commands.containsKey(event.text())) {
                openSessions.put(event.operation(), event.text());
            }
        }

        private Retries newRetries(ClientEvent command) {
            return new Retries(scenario.receiversLike(command).stream().map(scenario.nodes()::indexOf).toList());
        }

        private void onRetry(ClientEvent retry) {
            if (retries.containsKey(retry.text())) {
                retries.get(retry.text()).sentTo(retry.node());
                sent.computeIfAbsent(retry.operation(), operation -> new ArrayList<>()).add(retry);
            }
        }

        private void noteSession(ClientEvent.Replied reply) {
            String session = openSessions.remove(reply.operation());
            if (session == null) {
                return;
            }
            servedSessions.remove(session);
            if (serves.test(reply)) {
                servedSessions.add(session);
            }
        }

        /**
         * Keeps a long sweep from retrying all its successful sessions at once, which is slow and adds little. As many
         * remain as a random round can have, and the last one of each client.
         */
        private void forgetOldSessions() {
            Map<Integer, String> lastOfClient = new HashMap<>();
            servedSessions.forEach(session -> lastOfClient.put(commands.get(session).node(), session));
            int excess = Math.max(0, servedSessions.size() - scenario.preferences().commands());
            List<String> old = new ArrayList<>(servedSessions.subList(0, excess));
            old.removeAll(lastOfClient.values());
            servedSessions.removeAll(old);
            old.forEach(commands::remove);
            old.forEach(retries::remove);
            openSessions.values().removeAll(old);
        }

        /** Returns false for probes, read-backs, and the requests of a load, which have their own check. */
        private boolean isOwnCommand(ClientEvent event) {
            return !event.client().equals(Workload.PROBER) && !event.client().equals(LoadGenerator.CLIENT)
                    && !isReadBack(event);
        }

        private boolean isReadBack(ClientEvent event) {
            return scenario.clientCommands().calls().get(event.text()) instanceof SessionCalls.Query;
        }

        private void noteRetry(ClientEvent.Replied reply) {
            // The reply may come from a node to which the receiver has forwarded the command.
            for (ClientEvent retry : sent.getOrDefault(reply.operation(), List.of())) {
                boolean asFollower = isFollowerRefusal.filter(declared -> declared.test(reply)).isPresent();
                if (!asFollower && serves.test(reply)) {
                    retries.get(retry.text()).servedBy(retry.node());
                    confirmed = true;
                } else {
                    retries.get(retry.text()).refusedBy(retry.node(), reply.reply(), asFollower);
                }
            }
        }

        @Override
        public void nextRound(Cluster cluster) {
            readNewEvents(cluster);
            retries.replaceAll((text, old) -> old.forNextRound());
            sent.clear();
            required.clear();
            retrying = false;
            if (reader != null) {
                reader.nextRound(cluster);
            }
        }

        @Override
        public boolean judged() {
            return confirmed || !singletons.isEmpty();
        }

        @Override
        public List<Query> queries(Cluster cluster) {
            readNewEvents(cluster);
            if (!retrying && !servedSessions.isEmpty()) {
                forgetOldSessions();
            }
            if (!retrying) {
                latestArrivalNanos = cluster.nowNanos() + limit.toNanos() / 2;
                retrying = true;
            }
            updateRequiredNodes(cluster);
            // A retry could mask a lost write, so all acknowledged commands are read back first.
            List<Query> reads = reader == null ? List.of() : reader.queries(cluster);
            if (!reads.isEmpty()) {
                return reads;
            }
            List<Query> queries = new ArrayList<>();
            retries.forEach((text, ofCommand) -> nodesToAsk(ofCommand, cluster).forEach(
                    node -> queries.add(new Query(commands.get(text).client(), List.of(cluster.name(node)), text))));
            return queries;
        }

        private List<Integer> nodesToAsk(Retries ofCommand, Cluster cluster) {
            if (ofCommand.isServed()) {
                return pendingNodes(ofCommand);
            }
            List<Integer> ready = ofCommand.receivers.stream().filter(cluster::isReady).toList();
            return ready.isEmpty() ? ofCommand.receivers : ready;
        }

        /** Returns the nodes that have yet to serve a command. */
        private List<Integer> pendingNodes(Retries ofCommand) {
            return ofCommand.receivers.stream().filter(node -> required.get(node) && !ofCommand.isSatisfiedWith(node))
                    .toList();
        }

        private void updateRequiredNodes(Cluster cluster) {
            boolean isInTime = acceptsArrivals(cluster);
            for (int node = 0; node < cluster.size(); node++) {
                if (isInTime || required.get(node)) {
                    required.set(node, cluster.isReady(node) && !isRemoved(node, cluster));
                }
            }
        }

        private boolean acceptsArrivals(Cluster cluster) {
            return retrying && cluster.nowNanos() <= latestArrivalNanos;
        }

        private boolean awaitsArrival(Retries ofCommand, Cluster cluster) {
            return acceptsArrivals(cluster) && ofCommand.receivers.stream()
                    .anyMatch(node -> !required.get(node) && !ofCommand.isSatisfiedWith(node));
        }

        /** Returns true if a node takes itself for a member, but none of the other members does. */
        private boolean isRemoved(int node, Cluster cluster) {
            int[] others = IntStream.range(0, cluster.size())
                    .filter(other -> other != node && seesAsUp(cluster, other, other)).toArray();
            return others.length > 0 && seesAsUp(cluster, node, node)
                    && IntStream.of(others).noneMatch(other -> seesAsUp(cluster, other, node));
        }

        private boolean seesAsUp(Cluster cluster, int observer, int node) {
            return scenario.hasProcesses() && cluster.view(observer) instanceof ProcessView view
                    && view.isUp(cluster.name(node));
        }

        @Override
        public boolean awaits(Cluster cluster) {
            if (!isRequiredOf(cluster)) {
                return false;
            }
            readNewEvents(cluster);
            return retries.values().stream().anyMatch(
                    open -> !open.isServed() || !pendingNodes(open).isEmpty() || awaitsArrival(open, cluster));
        }

        /** Returns true, because this property sends further commands itself. */
        @Override
        public boolean isSettled(Cluster cluster) {
            return true;
        }

        @Override
        public Violation unmet(Cluster cluster) {
            readNewEvents(cluster);
            updateRequiredNodes(cluster);
            for (ClientEvent command : commands.values()) {
                Retries ofCommand = retries.get(command.text());
                if (ofCommand.wasSent() && !ofCommand.isServed()) {
                    return Violation.of(id(), List.of(), describeUnserved(command, cluster));
                }
            }
            for (Map.Entry<String, Retries> command : retries.entrySet()) {
                Retries ofCommand = command.getValue();
                for (int node : pendingNodes(ofCommand).stream().filter(ofCommand::wasSentTo).toList()) {
                    Violation stuck = stuck(node, command.getKey(), cluster);
                    if (isFollowerRefusal.isPresent() || !ofCommand.mayBeFollower(node)) {
                        return stuck;
                    }
                    cluster.question(stuck.refinedBy("refuses " + RequestKinds.of(command.getKey()) + " with "
                            + ReplyKind.of(ofCommand.refusalOf(node).orElseThrow())));
                }
            }
            return null;
        }

        private Clause describeUnserved(ClientEvent command, Cluster cluster) {
            String error = retries.get(command.text()).lastRefusal().map(Reply::text).orElse(null);
            if (command.begins(ClientEvent.Role.SESSION)) {
                return Clause.of("a session of %s did not succeed after faults stopped; %s",
                        cluster.name(command.node()),
                        error == null ? Clause.of("it is still waiting") : Clause.of("its result is %s", error));
            }
            return error == null ? Clause.of("no node replied to %s after faults stopped", command.text())
                    : Clause.of("no node served %s after faults stopped; the last reply was %s", command.text(), error);
        }

        private Violation stuck(int node, String command, Cluster cluster) {
            Retries ofCommand = retries.get(command);
            Clause reply = ofCommand.refusalOf(node).map(last -> Clause.of("its last reply was %s", last.text()))
                    .orElse(Clause.of("it sent no reply"));
            Clause rest = Clause.of("did not serve %s after faults stopped; %s", command, reply);
            // The nodes are no evidence, because the same bug can hit any of them.
            String detail = "unlike " + cluster.name(ofCommand.server()) + ", " + cluster.name(node) + " "
                    + rest.words();
            String advice = ofCommand.refusalOf(node).isPresent() ? HOW_TO_DECLARE : "";
            return new Violation(id(), List.of(cluster.name(node)), "node",
                    new Violation.Description(detail, advice, Evidence.in(rest)));
        }
    }
}
