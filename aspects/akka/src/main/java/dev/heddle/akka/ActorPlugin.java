package dev.heddle.akka;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.heddle.akka.actor.ActorClient;
import dev.heddle.akka.process.ActorDeployment;
import dev.heddle.akka.process.ScenarioSettings;
import dev.heddle.akka.process.TestHost;
import dev.heddle.akka.shared.SharedSystem;
import dev.heddle.harness.world.TargetSystem;
import dev.heddle.harness.world.World;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.system.Plugin;
import dev.heddle.system.cluster.OneAtATime;
import dev.heddle.system.codec.Addresses;
import dev.heddle.system.definition.Definition;
import dev.heddle.system.process.Deployment;
import dev.heddle.system.scenario.DefinedScenario;
import dev.heddle.system.suite.TestProgram;
import java.util.function.Function;
import java.util.function.Supplier;

/** The Akka plug-in for scenarios and tests. It is loaded by name, through the class loader of the Akka under test. */
public final class ActorPlugin implements Plugin {

    @Override
    public Addresses addresses() {
        return ActorClient.addresses();
    }

    @Override
    public Function<World, TargetSystem> prepareActors(DefinedScenario scenario) {
        Config config = read(() -> ScenarioSettings.ofSharedSystem(scenario.definition().spec, scenario.loader()));
        return world -> new SharedSystem(scenario, config, world);
    }

    private static Config read(Supplier<Config> settings) {
        try {
            return settings.get();
        } catch (ConfigException e) {
            throw new IllegalArgumentException("Akka's configuration cannot be read: " + e.getMessage(), e);
        } catch (StackOverflowError e) {
            throw new IllegalArgumentException("Akka's configuration cannot be read: it is nested too deeply; flatten"
                    + " application.conf, or the scenario's config", e);
        }
    }

    @Override
    public Function<World, Deployment> prepareProcesses(Definition definition, ClassLoader loader) {
        if (definition.spec.launcher != null
                && loader.getResource("akka.cluster.Cluster".replace('.', '/') + ".class") == null) {
            throw new IllegalArgumentException("the scenario is a cluster, but akka.cluster.Cluster is not on the"
                    + " classpath; add the cluster-typed module and its dependencies");
        }
        if (definition.invariants.stream().noneMatch(known -> known.id().equals(OneAtATime.ALL.get(0).id()))) {
            definition.invariants.addAll(0, OneAtATime.ALL);
        }
        Config overrides = read(() -> ScenarioSettings.ofProcesses(definition.spec));
        return world -> new ActorDeployment(definition, overrides, world);
    }

    @Override
    public void startTests(SimulatedProcess process, TestProgram program) {
        process.attach(new TestHost(process, program));
    }
}
