package dev.heddle.akka.process;

import akka.actor.AddressFromURIString;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.heddle.akka.persistence.PluginSettings;
import dev.heddle.api.ScenarioSpec;
import java.util.List;

/** The configuration of a scenario's actor systems. */
public final class ScenarioSettings {

    /** The settings that disable an actor system's loggers. */
    private static final String QUIET = """
            akka {
              # Heddle records the lines of this logger and starts no other.
              stdout-loglevel = ${akka.loglevel}
              loggers = []
              log-config-on-start = off
              log-dead-letters = off
              log-dead-letters-during-shutdown = off
            }
            """;

    /** The settings used when all nodes share one actor system. */
    private static final String ONE_SYSTEM = """
            akka {
              actor.provider = local
              jvm-shutdown-hooks = off
              jvm-exit-on-fatal-error = off
              coordinated-shutdown.run-by-jvm-shutdown-hook = off
              coordinated-shutdown.run-by-actor-system-terminate = off
            }
            """;

    /** The settings used when each node is a process. */
    private static final String PROCESSES = """
            akka {
              java-flight-recorder.enabled = off
              cluster.jmx.enabled = off
              remote.artery.transport = tcp
            }
            """;

    /** The settings that replace the store of durable distributed data. */
    private static final String DURABLE_DATA = """
            akka {
              cluster.distributed-data.durable.store-actor-class = dev.heddle.akka.cluster.SimulatedDurableStore
              cluster.sharding.distributed-data.durable.store-actor-class =
                ${akka.cluster.distributed-data.durable.store-actor-class}
            }
            """;

    /** The settings used when Heddle creates the actor systems of a cluster. */
    private static final String CLUSTER = """
            akka {
              actor.provider = cluster
              remote.artery.enabled = on
            }
            """;

    private ScenarioSettings() {}

    /** Returns the complete configuration of the actor system that all nodes share. */
    public static Config ofSharedSystem(ScenarioSpec scenario, ClassLoader loader) {
        return PluginSettings.completed(ConfigFactory.parseString(QUIET + ONE_SYSTEM).withFallback(own(scenario))
                .withFallback(ConfigFactory.load(loader)).resolve());
    }

    /** Returns the settings that override those of each actor system in a process. */
    public static Config ofProcesses(ScenarioSpec scenario) {
        return ConfigFactory.parseString(QUIET + PROCESSES + (scenario.launcher == null ? "" : CLUSTER))
                .withFallback(own(scenario));
    }

    /** Returns the settings of a service's actor system, which is not part of the application. */
    static Config ofService() {
        return ConfigFactory.parseString(QUIET + PROCESSES + DURABLE_DATA);
    }

    /** Returns the settings with the replacement for the store of durable distributed data. */
    static Config withDurableStore(Config overrides) {
        return ConfigFactory.parseString(DURABLE_DATA).withFallback(overrides);
    }

    private static Config own(ScenarioSpec scenario) {
        return scenario.configs.stream().map(ConfigFactory::parseString)
                .reduce(ConfigFactory.empty(), (earlier, later) -> later.withFallback(earlier));
    }

    /** Returns the name for the actor systems of a cluster, which must match the name in the seed node addresses. */
    public static String systemName(ScenarioSpec scenario) {
        List<String> seeds = own(scenario).withFallback(ConfigFactory.load()).resolve()
                .getConfig("akka").getStringList("cluster.seed-nodes");
        return seeds.isEmpty() ? "cluster" : AddressFromURIString.parse(seeds.get(0)).system();
    }
}
