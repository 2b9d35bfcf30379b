package dev.heddle.akka;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.heddle.akka.internal.Hooks;
import dev.heddle.akka.persistence.PluginSettings;
import dev.heddle.akka.process.ProcessSystem;
import dev.heddle.akka.scenario.DefinedScenario;
import dev.heddle.akka.shared.SharedSystem;
import dev.heddle.api.Commands;
import dev.heddle.api.Definition;
import dev.heddle.api.Scenario;
import dev.heddle.harness.fault.FaultKind;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.run.Preferences;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.strategy.Workload;
import dev.heddle.harness.world.TargetSystem;
import dev.heddle.harness.world.World;
import dev.heddle.invariants.GeneralInvariants;
import dev.heddle.jvm.StaticState;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A target of the engine that consists of Akka actors. */
final class AkkaTarget implements Target {
    /** The settings that switch off an actor system's loggers and shutdown hooks, and keep it from ending the JVM. */
    private static final String QUIET = """
            akka {
              # Heddle records the lines of this logger and starts no other.
              stdout-loglevel = ${akka.loglevel}
              loggers = []
              log-config-on-start = off
              log-dead-letters = off
              log-dead-letters-during-shutdown = off
              jvm-shutdown-hooks = off
              jvm-exit-on-fatal-error = off
              coordinated-shutdown.run-by-jvm-shutdown-hook = off
            }
            """;

    /** The settings if all nodes share one actor system. */
    private static final String ONE_SYSTEM = """
            akka {
              actor.provider = local
              coordinated-shutdown.run-by-actor-system-terminate = off
            }
            """;

    /** The settings if each node is a process. */
    private static final String PROCESSES = """
            akka {
              java-flight-recorder.enabled = off
              coordinated-shutdown.exit-jvm = off
              cluster.jmx.enabled = off
              cluster.distributed-data.durable.store-actor-class = dev.heddle.akka.cluster.SimulatedDurableStore
              cluster.sharding.distributed-data.durable.store-actor-class =
                ${akka.cluster.distributed-data.durable.store-actor-class}
              remote.artery.transport = tcp
            }
            """;

    /** The settings if Heddle creates the actor systems of a cluster. */
    private static final String CLUSTER = """
            akka {
              actor.provider = cluster
              remote.artery.enabled = on
            }
            """;

    private final Definition definition;
    private final Commands commands;
    private final DefinedScenario defined;

    /**
     * @param loader the scenario's class loader, for Akka's configuration and the classes that it names
     * @param statics the static state in which the scenario's method has run
     */
    AkkaTarget(Scenario scenario, ClassLoader loader, StaticState statics) {
        definition = Definition.of(scenario);
        commands = definition.commands();
        boolean shared = definition.application() == null;
        Config own = ConfigFactory
                .parseString(QUIET + (shared ? ONE_SYSTEM : definition.runsMain() ? PROCESSES : PROCESSES + CLUSTER))
                .withFallback(definition.config());
        Config config = shared ? PluginSettings.completed(own.withFallback(ConfigFactory.load(loader)).resolve()) : own;
        defined = new DefinedScenario(definition, config, loader, statics);
    }

    @Override
    public List<String> nodes() {
        return definition.nodes();
    }

    @Override
    public List<Invariant> invariants() {
        return invariants(false).toList();
    }

    /** Includes the invariants that the scenario skips, so that users can still select them. */
    @Override
    public List<Invariant> optionalInvariants() {
        return Stream.concat(definition.optionalInvariants().stream(), invariants(true)).toList();
    }

    private Stream<Invariant> invariants(boolean skipped) {
        return GeneralInvariants.addedTo(definition.invariants()).stream()
                .filter(invariant -> definition.skipped().contains(invariant.id()) == skipped);
    }

    @Override
    public Workload workload() {
        return commands == null ? Workload.NONE : new ScenarioWorkload(commands);
    }

    @Override
    public boolean needsNoCommands() {
        return commands == null && definition.application() != null;
    }

    @Override
    public int clients() {
        return definition.clients();
    }

    @Override
    public Set<FaultKind> faults() {
        return definition.tolerates();
    }

    @Override
    public Preferences preferences() {
        return definition.preferences();
    }

    @Override
    public int settleMillis() {
        return Math.toIntExact(definition.settles().toMillis());
    }

    @Override
    public Predicate<Cluster> newReadiness() {
        Predicate<Cluster> ready = definition.newReadiness();
        return ready == null ? null : cluster -> Hooks.call("readyWhen", () -> ready.test(cluster));
    }

    @Override
    public TargetSystem open(World world) {
        return definition.application() == null ? new SharedSystem(defined, world) : new ProcessSystem(defined, world);
    }
}
