package dev.heddle.system.workload;

import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.EventMonitor;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.LoggedError;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Query;
import dev.heddle.harness.invariant.Violation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * An invariant of a workload, which applies a check after each reply, a final check, or both to each key.
 *
 * @param safety creates the check of a key
 * @param liveness creates the final check, given the indexes of the nodes that must still take part
 */
record WorkloadInvariant(String id, WorkloadCommands commands,
        Optional<BiFunction<WorkloadHistory, Integer, KeyCheck>> safety,
        Optional<Function<List<Integer>, FinalCheck>> liveness) implements Invariant {
    /** The number of operations that a node which never replies gets in a recovery phase. */
    private static final int ATTEMPTS_WITHOUT_REPLY = 6;

    @Override
    public Monitor newMonitor() {
        return new HistoryMonitor();
    }

    @Override
    public Duration within() {
        return liveness.isPresent() ? commands.settings.within : null;
    }

    @Override
    public String needs() {
        return liveness.isPresent() ? "a recovery phase in which all links work" : "a read that succeeds";
    }

    private final class HistoryMonitor implements EventMonitor {
        private final WorkloadHistory history = commands.newHistory();
        private final Map<Integer, KeyCheck> checks = new HashMap<>();
        /** The keys that have met the final check in this round. Later operations may disturb them again. */
        private final BitSet met = new BitSet();
        /** The position of the first event of this round. */
        private int roundBegin;
        /** The number of events when the final check was last applied. */
        private int checkedEvents;
        private long servedNanos;
        private boolean hasRead;
        private boolean hasRecovered;

        @Override
        public Violation afterStep(Cluster cluster, int acted) {
            for (Optional<Invocation> replied = history.readUntilReply(cluster); replied.isPresent();
                    replied = history.readUntilReply(cluster)) {
                if (replied.get().isWrite() && replied.get().hasSucceeded()) {
                    servedNanos = cluster.nowNanos();
                }
                Optional<Anomaly> anomaly = check(replied.get());
                if (anomaly.isPresent()) {
                    return anomaly.get().asViolation(id, commands.texts, cluster);
                }
            }
            return null;
        }

        private Optional<Anomaly> check(Invocation replied) {
            if (safety.isEmpty() || !(replied.isRead() || replied.isWrite())) {
                return Optional.empty();
            }
            hasRead |= replied.isRead() && replied.hasSucceeded();
            return checks.computeIfAbsent(replied.operation.key(), key -> safety.get().apply(history, key))
                    .afterReply(replied);
        }

        @Override
        public boolean awaits(Cluster cluster) {
            if (liveness.isEmpty() || !cluster.isInRecoveryPhase() || hasCutLink(cluster)) {
                return false;
            }
            if (checkedEvents != cluster.clients().size()) {
                checkedEvents = cluster.clients().size();
                openKeys().filter(key -> unmet(key).isEmpty()).forEach(met::set);
            }
            return met.cardinality() < commands.settings.keys;
        }

        /** Returns true if a link is severed for good, with which a system need not make progress. */
        private boolean hasCutLink(Cluster cluster) {
            for (int from = 0; from < cluster.size(); from++) {
                for (int to = 0; to < cluster.size(); to++) {
                    if (from != to && !cluster.connected(from, to)) {
                        return true;
                    }
                }
            }
            return false;
        }

        private IntStream openKeys() {
            return IntStream.rangeClosed(1, commands.settings.keys).filter(key -> !met.get(key));
        }

        private Optional<Anomaly> unmet(int key) {
            return finalCheck().unmet(operations(key, false), operations(key, true));
        }

        private FinalCheck finalCheck() {
            return liveness.orElseThrow().apply(commands.receiversAfter(history.actions()));
        }

        private List<Invocation> operations(int key, boolean areProbes) {
            return history.on(key).stream().filter(one -> areProbes == (one.isInRecovery && one.beganAt >= roundBegin))
                    .toList();
        }

        @Override
        public boolean polls() {
            return true;
        }

        @Override
        public List<Query> queries(Cluster cluster) {
            if (!awaits(cluster)) {
                return List.of();
            }
            List<Query> queries = new ArrayList<>();
            for (int key : openKeys().toArray()) {
                List<Invocation> probes = operations(key, true);
                for (FinalCheck.Probe probe : finalCheck().next(operations(key, false), probes)) {
                    if (probes.stream().noneMatch(sent -> isAwaitedFrom(probe.node(), sent, cluster))) {
                        queries.add(new Query(Workload.PROBER, List.of(cluster.name(probe.node())),
                                commands.texts.of(probe.type(), key)));
                    }
                }
            }
            return queries;
        }

        /** A client waits for a node's reply, so that it does not overload a system that is catching up. */
        private boolean isAwaitedFrom(int node, Invocation sent, Cluster cluster) {
            long patienceNanos = commands.settings.within.toNanos() / ATTEMPTS_WITHOUT_REPLY;
            return sent.command.node() == node && !sent.hasReply()
                    && cluster.nowNanos() - sent.beganNanos < patienceNanos;
        }

        @Override
        public Violation atEnd(Cluster cluster, boolean afterRecovery) {
            if (!afterRecovery || liveness.isEmpty() || hasCutLink(cluster)) {
                return null;
            }
            hasRecovered = true;
            Optional<Anomaly> unmet = openKeys().boxed().flatMap(key -> unmet(key).stream()).findFirst();
            if (unmet.isEmpty()) {
                askAboutUnknownOutcomes(cluster);
                return null;
            }
            return LoggedError.addSymptom(unmet.get().asViolation(id, commands.texts, cluster), cluster, servedNanos);
        }

        private void askAboutUnknownOutcomes(Cluster cluster) {
            IntStream.rangeClosed(1, commands.settings.keys).boxed()
                    .flatMap(key -> finalCheck().doubt(operations(key, false), operations(key, true)).stream())
                    .findFirst().map(anomaly -> anomaly.asViolation(id, commands.texts, cluster))
                    .ifPresent(doubt -> cluster
                            .question(new Violation(id, doubt.nodes(), "unknown outcome", doubt.description())));
        }

        @Override
        public void nextRound(Cluster cluster) {
            met.clear();
            roundBegin = cluster.clients().size();
        }

        @Override
        public boolean judged() {
            return liveness.isPresent() ? hasRecovered : hasRead;
        }
    }
}
