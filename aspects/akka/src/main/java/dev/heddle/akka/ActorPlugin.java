package dev.heddle.akka;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.heddle.akka.actor.ActorClient;
import dev.heddle.akka.cluster.OneAtATime;
import dev.heddle.akka.process.ActorDeployment;
import dev.heddle.akka.process.ScenarioSettings;
import dev.heddle.akka.process.TestHost;
import dev.heddle.akka.shared.SharedSystem;
import dev.heddle.api.internal.Definition;
import dev.heddle.api.internal.command.Addresses;
import dev.heddle.harness.suite.TestProgram;
import dev.heddle.harness.world.TargetSystem;
import dev.heddle.harness.world.World;
import dev.heddle.jvm.SimulatedProcess;
import dev.heddle.system.Plugin;
import dev.heddle.system.process.ProcessSystem;
import dev.heddle.system.scenario.DefinedScenario;
import java.util.function.Function;

/** Akka as the plug-in of scenarios and tests. It is loaded by its name, through the loader of the Akka under test. */
public final class ActorPlugin implements Plugin {

    @Override
    public Addresses addresses() {
        return ActorClient.addresses();
    }

    @Override
    public Function<World, TargetSystem> prepare(DefinedScenario scenario) {
        try {
            if (scenario.definition().hasProcesses()) {
                return prepareProcesses(scenario);
            }
            Config config = ScenarioSettings.ofSharedSystem(scenario.definition(), scenario.loader());
            return world -> new SharedSystem(scenario, config, world);
        } catch (ConfigException e) {
            throw new IllegalArgumentException("Akka's configuration cannot be read: " + e.getMessage(), e);
        }
    }

    private static Function<World, TargetSystem> prepareProcesses(DefinedScenario scenario) {
        Definition definition = scenario.definition();
        if (definition.launcher != null
                && scenario.loader().getResource("akka.cluster.Cluster".replace('.', '/') + ".class") == null) {
            throw new IllegalArgumentException("the scenario is a cluster, but the class path has no"
                    + " akka.cluster.Cluster; add the module cluster-typed, with its dependencies");
        }
        definition.invariants.addAll(0, OneAtATime.ALL);
        Config overrides = ScenarioSettings.ofProcesses(definition);
        return world -> new ProcessSystem(scenario, world,
                jvm -> new ActorDeployment(definition, overrides, world, jvm));
    }

    @Override
    public void startTests(SimulatedProcess process, TestProgram program) {
        process.attach(new TestHost(process, program));
    }
}
