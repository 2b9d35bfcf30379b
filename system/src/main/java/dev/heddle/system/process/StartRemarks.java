package dev.heddle.system.process;

import dev.heddle.harness.delivery.AppVersion;
import dev.heddle.harness.delivery.Node;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.world.Port;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The remarks on which nodes of the application have come up in an execution, in each of their versions. */
final class StartRemarks {
    /** The processes so far, by the name of their node and version. */
    private final Map<String, List<Life>> lives = new TreeMap<>();

    /** @param complete see {@link ProcessHealth#isComplete} */
    private record Life(long nanos, boolean complete, Optional<String> problem) {}

    /** Records a process that crashes now, or that runs at the end of the execution. */
    void add(ProcessHost host) {
        Node node = host.process().node();
        if (!node.isServer()) {
            List<Life> ofNode = lives.computeIfAbsent(node.name()
                    + (host.version == AppVersion.ONLY ? "" : " in " + host.version.words()), any -> new ArrayList<>());
            ProcessHealth health = host.health;
            if (host.launched) {
                ofNode.add(new Life(health.ageNanos(), health.isComplete(), health.problem()));
            }
        }
    }

    void reportTo(Port port) {
        lives.forEach((name, ofNode) -> port.remark(problem(ofNode)
                .map(problem -> new Remark(Remark.Topic.NOT_UP, name, problem))
                .orElseGet(() -> new Remark(Remark.Topic.CAME_UP, name, ""))));
    }

    /** Returns the first problem, unless a process has come up. A younger process may still fail like an older one. */
    private static Optional<String> problem(List<Life> lives) {
        if (lives.isEmpty()) {
            return Optional.of("the execution ended before its main method began; make executions longer");
        }
        List<Life> failed = lives.stream().filter(life -> life.problem.isPresent()).toList();
        long longestNanos = failed.stream().mapToLong(Life::nanos).max().orElse(-1);
        return lives.stream().anyMatch(life -> life.problem.isEmpty() && (life.complete || life.nanos > longestNanos))
                ? Optional.empty()
                : failed.get(0).problem;
    }

    void clear() {
        lives.clear();
    }
}
