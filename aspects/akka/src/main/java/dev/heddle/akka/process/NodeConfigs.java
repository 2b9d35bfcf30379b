package dev.heddle.akka.process;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.heddle.akka.cluster.ConfigResults;
import dev.heddle.akka.persistence.PluginSettings;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.system.cluster.SystemAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;

/** The configurations that a node's processes have used with one classpath. */
final class NodeConfigs {

    /**
     * The maximum number of cached configurations. The limit is needed because an application may have a different
     * configuration at each start.
     */
    private static final int MAX_CONFIGS = 8;
    private static final String EXIT_JVM = "coordinated-shutdown.exit-jvm";
    private static final String JVM_HOOKS = "jvm-shutdown-hooks";
    private static final String SHUTDOWN_HOOK = "coordinated-shutdown.run-by-jvm-shutdown-hook";

    final Node node;
    /** The settings that override the application's. */
    private final Config overrides;
    private final Deque<Configuration> known = new ArrayDeque<>();

    /**
     * The configuration of one actor system. It is cached, because merging it takes longer than simulating a minute of
     * execution.
     */
    static final class Configuration {

        final Config applicationConfig;
        final Config overridden;
        final RemotingSettings remoting;
        /** True if the application lets Akka exit the JVM. Heddle then ends the process in its place. */
        final boolean exitsJvm;
        /** True if the application lets a JVM shutdown hook run the coordinated shutdown. Heddle then runs it. */
        final boolean hasShutdownHook;
        private SystemAddress address;
        private Config complete;
        /** The cached results of Akka's configuration checks, or null until an actor system has started. */
        private ConfigResults results;

        private Configuration(Config applicationConfig, Config overrides, ClassLoader loader) {
            this.applicationConfig = applicationConfig;
            Config merged =
                    overrides.withFallback(applicationConfig).withFallback(ConfigFactory.defaultReference(loader))
                            .resolve();
            Config own = merged.getConfig("akka");
            exitsJvm = own.getBoolean(EXIT_JVM);
            hasShutdownHook = own.getBoolean(JVM_HOOKS) && own.getBoolean(SHUTDOWN_HOOK);
            Config takenOver = ConfigFactory.parseString(
                    EXIT_JVM + " = off, " + JVM_HOOKS + " = off, " + SHUTDOWN_HOOK + " = off").atKey("akka");
            overridden = PluginSettings.completed(takenOver.withFallback(merged));
            remoting = new RemotingSettings(overridden);
        }

        /** Returns the settings for an actor system at the given address, which is null for a local system. */
        Config withAddress(SystemAddress wanted) {
            if (complete == null || !Objects.equals(address, wanted)) {
                address = wanted;
                complete = wanted == null || wanted.equals(remoting.address(wanted.system()))
                        ? overridden
                        : remoting.with(wanted).withFallback(overridden);
                results = null;
            }
            return complete;
        }

        /** Caches the settings of an actor system that has started, so that Akka need not merge them again. */
        void cache(Config merged) {
            if (results == null) {
                complete = merged;
                results = new ConfigResults(merged);
            }
        }

        ConfigResults results() {
            return results;
        }
    }

    NodeConfigs(Node node, Config overrides) {
        this.node = node;
        this.overrides = overrides;
    }

    /** Returns the application's configuration for a new actor system, with Heddle's settings. */
    Configuration configure(Config applicationConfig, ClassLoader loader) {
        // Compare by value, because Akka creates an equal object at each start.
        for (Configuration cached : known) {
            if (cached.applicationConfig.equals(applicationConfig)) {
                return cached;
            }
        }
        if (known.size() == MAX_CONFIGS) {
            known.remove();
        }
        Configuration created = new Configuration(applicationConfig, overrides, loader);
        known.add(created);
        return created;
    }
}
