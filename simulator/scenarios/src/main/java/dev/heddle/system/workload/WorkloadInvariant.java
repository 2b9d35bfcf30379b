package dev.heddle.system.workload;

import dev.heddle.api.Anomaly;
import dev.heddle.api.Invocation;
import dev.heddle.api.KeyHistory;
import dev.heddle.api.OperationType;
import dev.heddle.api.WorkloadDefinition.FinalCheck;
import dev.heddle.api.WorkloadDefinition.Probe;
import dev.heddle.api.WorkloadDefinition.ReplyCheck;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.EventMonitor;
import dev.heddle.harness.invariant.Evidence;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.LoggedError;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Query;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.system.reflection.Hooks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * An invariant of a workload, which applies a check after each reply, and perhaps a final check, to each key.
 *
 * @param safety creates the check of a key
 * @param liveness creates the final check, given the nodes that must still take part
 */
record WorkloadInvariant(String id, WorkloadCommands commands, Function<KeyHistory, ReplyCheck> safety,
        Function<List<String>, Optional<FinalCheck>> liveness) implements Invariant {
    /** The number of operations that a node which never replies gets in a recovery phase. */
    private static final int ATTEMPTS_WITHOUT_REPLY = 6;

    @Override
    public Monitor newMonitor() {
        return new HistoryMonitor();
    }

    @Override
    public Duration within() {
        return hasFinalCheck() ? commands.settings.within : null;
    }

    @Override
    public String needs() {
        return hasFinalCheck()
                ? "a recovery phase in which all links work"
                : "a " + commands.texts.types.observer().name() + " that succeeds";
    }

    private boolean hasFinalCheck() {
        return hook(() -> liveness.apply(commands.receiversAfter(List.of()))).isPresent();
    }

    private <T> T hook(Supplier<T> check) {
        return Hooks.required("the check of " + id, check);
    }

    private Violation violationOf(Anomaly anomaly) {
        OperationText texts = commands.texts;
        List<RecordedInvocation> proof = anomaly.proof().stream().map(RecordedInvocation.class::cast).toList();
        List<String> values = proof.stream().filter(one -> one.operation().value() > 0)
                .map(one -> texts.of(one.operation())).toList();
        Map<Integer, String> byNumber = new TreeMap<>();
        proof.forEach(one -> byNumber.put(one.command.operation(), texts.of(one.operation())));
        String sentence = hook(() -> anomaly.format().formatted(proof.stream().map(texts::describe).toArray()));
        return Violation.of(id, proof.stream().map(Invocation::node).toList(), sentence)
                .with(Evidence.ofOperations(values, byNumber));
    }

    private final class HistoryMonitor implements EventMonitor {
        private final WorkloadHistory history = commands.newHistory();
        private final boolean hasFinalCheck = hasFinalCheck();
        private final Map<Integer, ReplyCheck> checks = new HashMap<>();
        /** The keys that have met the final check in this round. Later operations may disturb them again. */
        private final BitSet met = new BitSet();
        /** The position of the first event of this round. */
        private int roundBegin;
        /** The number of events when the final check was last applied. */
        private int checkedEvents;
        private long servedNanos;
        private boolean hasObserved;
        private boolean hasRecovered;

        @Override
        public Violation afterStep(Cluster cluster, int acted) {
            for (Optional<RecordedInvocation> replied = history.readUntilReply(cluster); replied.isPresent();
                    replied = history.readUntilReply(cluster)) {
                if (!replied.get().isRead() && !replied.get().isAction() && replied.get().hasSucceeded()) {
                    servedNanos = cluster.nowNanos();
                }
                Optional<Anomaly> anomaly = check(replied.get());
                if (anomaly.isPresent()) {
                    return violationOf(anomaly.get());
                }
            }
            return null;
        }

        private Optional<Anomaly> check(RecordedInvocation replied) {
            if (replied.isAction()) {
                return Optional.empty();
            }
            hasObserved |= replied.hasSucceeded() && replied.role() == commands.texts.types.observer().role();
            return hook(() -> checks.computeIfAbsent(replied.operation().key(), key -> safety.apply(history.on(key)))
                    .afterReply(replied));
        }

        @Override
        public boolean awaits(Cluster cluster) {
            if (!hasFinalCheck || !cluster.isInRecoveryPhase() || hasCutLink(cluster)) {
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
            return hook(() -> finalCheck().unmet(operations(key, false), operations(key, true)));
        }

        private FinalCheck finalCheck() {
            return liveness.apply(commands.receiversAfter(history.actions())).orElseThrow();
        }

        private List<Invocation> operations(int key, boolean areProbes) {
            return history.on(key).recorded.stream().filter(one -> areProbes == isProbe(one))
                    .map(Invocation.class::cast).toList();
        }

        private boolean isProbe(RecordedInvocation one) {
            return one.isInRecovery && one.beganAt() >= roundBegin;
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
                for (Probe probe : hook(() -> finalCheck().next(operations(key, false), operations(key, true)))) {
                    if (history.on(key).recorded.stream().noneMatch(sent -> delays(sent, probe, cluster))) {
                        queries.add(new Query(Workload.PROBER, List.of(probe.node()),
                                hook(() -> commands.texts.of(probe.type(), key))));
                    }
                }
            }
            return queries;
        }

        /** A client waits for a node's reply, so that it does not overload a system that is catching up. */
        private boolean delays(RecordedInvocation sent, Probe probe, Cluster cluster) {
            if (!isProbe(sent) || sent.hasReply() || !sent.node().equals(probe.node())) {
                return false;
            }
            // An acquire may wait for the very release that is to be sent.
            boolean isOtherType = !sent.operation().type().equals(probe.type());
            long patienceNanos = commands.settings.within.toNanos() / ATTEMPTS_WITHOUT_REPLY;
            return !(isOtherType && sent.role() == OperationType.Role.ACQUIRE)
                    && cluster.nowNanos() - sent.beganNanos < patienceNanos;
        }

        @Override
        public Violation atEnd(Cluster cluster, boolean afterRecovery) {
            if (!afterRecovery || !hasFinalCheck || hasCutLink(cluster)) {
                return null;
            }
            hasRecovered = true;
            Optional<Anomaly> unmet = openKeys().boxed().flatMap(key -> unmet(key).stream()).findFirst();
            if (unmet.isEmpty()) {
                askAboutUnknownOutcomes(cluster);
                return null;
            }
            return LoggedError.addSymptom(violationOf(unmet.get()), cluster, servedNanos);
        }

        private void askAboutUnknownOutcomes(Cluster cluster) {
            IntStream.rangeClosed(1, commands.settings.keys).boxed()
                    .flatMap(key -> hook(() -> finalCheck().doubt(operations(key, false), operations(key, true)))
                            .stream())
                    .findFirst().map(WorkloadInvariant.this::violationOf)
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
            return hasFinalCheck ? hasRecovered : hasObserved;
        }
    }
}
