package dev.heddle.system.process;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.error.StartFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A record of which application nodes started successfully in an execution, for each version. */
final class StartRemarks {
    /** The processes so far, by node name and version. */
    private final Map<String, List<Life>> lives = new TreeMap<>();

    /** The nodes on which a process has {@linkplain ProcessHealth#endedUnobserved ended unobserved}. */
    private final Set<String> unobserved = new TreeSet<>();

    /** The nodes on which a process has served a request. They are no batch jobs, even if another process exits. */
    private final Set<String> serving = new TreeSet<>();

    /** The output of the first process that has had a problem, by node name and version. */
    private final Map<String, ProcessOutput> failedOutputs = new TreeMap<>();

    private final LaterStarts laterStarts;

    /** The final state of a {@link ProcessHealth}. */
    private record Life(long nanos, boolean complete, Evidence evidence, Optional<String> problem) {
        /** @param longestFailedNanos the greatest age of a process of the same node that had a problem */
        boolean provesStart(long longestFailedNanos) {
            if (problem.isPresent() || evidence != Evidence.UP) {
                return false;
            }
            // A recently started process may still fail in the same way as an earlier process.
            return complete || nanos > longestFailedNanos;
        }
    }

    /** The conclusion to draw from a process that showed no problem. */
    private enum Evidence {
        UP, UNPROVEN, KEPT_FROM_CLUSTER
    }

    StartRemarks(List<Node> nodes) {
        laterStarts = new LaterStarts(nodes.stream().filter(node -> !node.isServer()).count() > 1);
    }

    /** Records a process that is crashing, or is still running at the end of the execution. */
    void add(ProcessHost host) {
        Node node = host.process().node();
        if (node.isServer()) {
            return;
        }
        // A process that was never launched still gets an entry, so that its node is reported.
        String name = host.version.nameOn(node.name());
        List<Life> ofNode = lives.computeIfAbsent(name, first -> new ArrayList<>());
        ProcessHealth health = host.health;
        if (health.endedUnobserved()) {
            unobserved.add(node.name());
        }
        if (health.hasServed()) {
            serving.add(node.name());
        }
        if (host.launched) {
            Evidence evidence = evidenceOf(health);
            Optional<String> problem = health.problem();
            ofNode.add(new Life(health.ageNanos(), health.isComplete(), evidence, problem));
            problem.ifPresent(any -> failedOutputs.putIfAbsent(name, host.output));
            laterStarts.add(name, health);
        }
    }

    private static Evidence evidenceOf(ProcessHealth health) {
        if (health.wasKeptFromJoining()) {
            return Evidence.KEPT_FROM_CLUSTER;
        }
        return health.isUnproven() ? Evidence.UNPROVEN : Evidence.UP;
    }

    void reportTo(Port port) {
        lives.forEach((name, ofNode) -> remark(name, ofNode).ifPresent(remark -> report(remark, port)));
        unobserved.forEach(node -> port.remark(new Remark(Remark.Topic.SOUGHT, uncheckedWorkOf(node))));
        serving.forEach(node -> port.remark(new Remark(Remark.Topic.SEEN, uncheckedWorkOf(node))));
    }

    private void report(Remark result, Port port) {
        port.remark(result);
        String name = result.subject();
        if (result.topic() == Remark.Topic.NOT_UP && failedOutputs.containsKey(name)) {
            port.startFailed(
                    new StartFailure(name, laterStarts.effectOfFailure(name), result.text(),
                            failedOutputs.get(name).whole()));
        }
    }

    private static String uncheckedWorkOf(String node) {
        return "whether " + node + " completed its work (it exited without an error, but no client or property checked"
                + " the result; add a property that does)";
    }

    /** Returns the node's startup result, or empty if none of its processes has started, failed or been delayed. */
    private static Optional<Remark> remark(String name, List<Life> lives) {
        List<Life> failed = lives.stream().filter(life -> life.problem.isPresent()).toList();
        long longestFailedNanos = failed.stream().mapToLong(Life::nanos).max().orElse(Long.MIN_VALUE);
        if (lives.stream().anyMatch(life -> life.provesStart(longestFailedNanos))) {
            return Optional.of(new Remark(Remark.Topic.CAME_UP, name, ""));
        }
        if (failed.isEmpty() && lives.stream().anyMatch(life -> life.evidence == Evidence.KEPT_FROM_CLUSTER)) {
            return Optional.of(new Remark(Remark.Topic.HELD_BACK, name, "it did not join its cluster, perhaps because"
                    + " of faults; run more executions, or delay faults with readyWhen"));
        }
        Optional<String> problem = lives.isEmpty()
                ? Optional.of("the execution ended before its main method started; make executions longer")
                : failed.stream().findFirst().flatMap(Life::problem);
        return problem.map(clause -> new Remark(Remark.Topic.NOT_UP, name, clause));
    }

    void clear() {
        lives.clear();
        unobserved.clear();
        serving.clear();
        failedOutputs.clear();
        laterStarts.beginExecution();
    }
}
