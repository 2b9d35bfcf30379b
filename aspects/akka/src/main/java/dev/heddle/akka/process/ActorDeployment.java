package dev.heddle.akka.process;

import com.typesafe.config.Config;
import dev.heddle.harness.schedule.Replacement;
import dev.heddle.harness.world.World;
import dev.heddle.system.definition.Definition;
import dev.heddle.system.process.Deployment;
import dev.heddle.system.process.ProcessHost;
import dev.heddle.system.process.ProcessPlugin;
import java.util.List;

/** The settings that actor systems with the same classpath reuse from one process to the next. */
public final class ActorDeployment implements Deployment {
    private final Definition definition;
    private final List<NodeConfigs> configsByNode;

    /** @param overrides the settings that override the application's */
    public ActorDeployment(Definition definition, Config overrides, World world) {
        this.definition = definition;
        Config ofApplication = world.port().replaces(Replacement.DURABLE_DATA)
                ? ScenarioSettings.withDurableStore(overrides)
                : overrides;
        configsByNode = world.nodes().stream()
                .map(node -> new NodeConfigs(node,
                        node.isService() || node.isClient() ? ScenarioSettings.ofService() : ofApplication))
                .toList();
    }

    @Override
    public ProcessPlugin start(ProcessHost host) {
        return new NodeHost(configsByNode.get(host.process().node().index()), host, definition);
    }
}
