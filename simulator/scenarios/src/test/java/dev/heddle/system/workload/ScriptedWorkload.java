package dev.heddle.system.workload;

import dev.heddle.api.ClientWorkload;
import dev.heddle.api.Result;
import dev.heddle.api.Scenario;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.system.ScriptedCluster;
import java.util.List;
import java.util.Optional;

/** A history on two nodes that a test writes by hand, and one monitor that checks it after each event. */
final class ScriptedWorkload {
    final ScriptedCluster cluster;
    final Monitor monitor;
    private Violation first;

    ScriptedWorkload(ClientWorkload workload, String invariant) {
        cluster = new ScriptedCluster(Scenario.processes(2, () -> {}).workload(workload));
        monitor = cluster.monitor(invariant);
    }

    ClientEvent begin(int node, String operation) {
        ClientEvent command = cluster.send(node, operation);
        check();
        return command;
    }

    void end(ClientEvent command, Result result) {
        cluster.receive(command, WorkloadCommands.reply(result));
        check();
    }

    /** Performs an operation on n1 that overlaps no other. */
    ScriptedWorkload then(String operation, Result result) {
        end(begin(0, operation), result);
        return this;
    }

    ScriptedWorkload read(int node, Integer... values) {
        end(begin(node, "read"), Result.ok(List.of(values)));
        return this;
    }

    ScriptedWorkload recover() {
        cluster.beginRecoveryPhase();
        return this;
    }

    private void check() {
        first = first == null ? monitor.afterStep(cluster, 0) : first;
    }

    /** Returns the first violation so far, or else that of the final check in a recovery phase. */
    Optional<String> violation() {
        return Optional.ofNullable(first == null ? monitor.atEnd(cluster, cluster.isInRecoveryPhase()) : first)
                .map(Violation::detail);
    }
}
