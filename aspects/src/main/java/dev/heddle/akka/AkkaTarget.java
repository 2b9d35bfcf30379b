package dev.heddle.akka;

import akka.actor.ActorCell;
import akka.dispatch.MessageDispatcher;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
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
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A target of the engine that consists of Akka actors. */
public final class AkkaTarget implements Target {
    /** Switches off everything in an actor system except the actors: threads, loggers and shutdown hooks. */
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

    /** The settings if each node is a separate actor system. */
    private static final String CLUSTER = """
            akka {
              actor.provider = cluster
              coordinated-shutdown.exit-jvm = off
              cluster.jmx.enabled = off
              cluster.distributed-data.durable.store-actor-class = dev.heddle.akka.cluster.SimulatedDurableStore
              cluster.sharding.distributed-data.durable.store-actor-class =
                ${akka.cluster.distributed-data.durable.store-actor-class}
              remote.artery.enabled = on
              remote.artery.transport = tcp
            }
            """;

    private final Definition definition;
    private final Commands commands;
    private final ClassLoader loader;
    /** The configuration of the shared actor system, or the settings that override those of a cluster's nodes. */
    private final Config config;

    /**
     * Creates a target from a scenario.
     *
     * @throws IllegalStateException if Akka is not woven
     */
    public AkkaTarget(Scenario scenario) {
        this(scenario, AkkaTarget.class.getClassLoader());
    }

    /**
     * @param loader the scenario's class loader, for Akka's configuration and the classes that it names
     */
    AkkaTarget(Scenario scenario, ClassLoader loader) {
        requireWoven();
        definition = Definition.of(scenario);
        commands = definition.commands();
        this.loader = loader;
        Config own = ConfigFactory.parseString(QUIET + (definition.application() == null ? ONE_SYSTEM : CLUSTER))
                .withFallback(ConfigFactory.parseString(definition.config()));
        Config complete = own.withFallback(ConfigFactory.load(loader)).resolve();
        config = definition.application() == null ? complete : own;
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
        return definition.application() == null
                ? new AkkaSystem(definition, config, loader, world)
                : new ClusterSystem(definition, config, loader, world);
    }

    /** Checks that Akka is woven: without the aspects, an actor system runs, but the engine does not control it. */
    private static void requireWoven() {
        if (!ControlledCell.class.isAssignableFrom(ActorCell.class)
                || !ControlledDispatcher.class.isAssignableFrom(MessageDispatcher.class)) {
            throw new IllegalStateException("Heddle's aspects are not woven into the Akka at "
                    + ActorCell.class.getProtectionDomain().getCodeSource().getLocation()
                    + ": start with ./heddle, the JUnit extension or the Maven plugin, which weave it,"
                    + " or load the scenario through dev.heddle.loading");
        }
    }
}
