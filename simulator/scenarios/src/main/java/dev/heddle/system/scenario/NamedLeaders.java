package dev.heddle.system.scenario;

import dev.heddle.api.LeaderReporter;
import dev.heddle.jvm.process.SimulatedJvm;
import dev.heddle.system.reflection.Hooks;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.BooleanSupplier;

/** The nodes that claim to lead through a {@link LeaderReporter}. */
final class NamedLeaders {
    private final LeaderReporter reporter;
    private final SimulatedJvm jvm;
    private final SequencedSet<String> claiming = new LinkedHashSet<>();

    NamedLeaders(LeaderReporter reporter, SimulatedJvm jvm) {
        this.reporter = reporter;
        this.jvm = jvm;
    }

    void clear() {
        claiming.clear();
    }

    /** Returns the node with the latest claim, if there is any. A deposed leader may not know that it was. */
    List<String> current() {
        List<String> now = reporter.state().entrySet().stream().filter(node -> leads(node.getKey(), node.getValue()))
                .map(Map.Entry::getKey).toList();
        claiming.retainAll(now);
        claiming.addAll(now);
        return claiming.reversed().stream().limit(1).toList();
    }

    private boolean leads(String node, BooleanSupplier condition) {
        return jvm.process(jvm.world().requireNode(node))
                .observe(() -> Hooks.call("the condition of leadsWhile", condition::getAsBoolean));
    }
}
