package dev.heddle.akka.process;

import akka.actor.Address;
import akka.remote.WireFormats.SerializedMessage;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.heddle.akka.cluster.ConfigResults;
import dev.heddle.harness.world.Node;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The part of a node that outlives its processes: its configuration and its durable data. */
final class Machine {
    final Node node;
    final NodeAddresses addresses;
    /** The durable distributed data, by store and key. */
    final Map<String, Map<String, SerializedMessage>> durableData = new HashMap<>();
    /** The settings that override the application's. */
    private final Config overrides;
    /** The application's configuration, from which {@link #config} is derived. */
    private Config given;
    private Config config;
    private ConfigResults configResults;

    Machine(Node node, NodeAddresses addresses, Config overrides) {
        this.node = node;
        this.addresses = addresses;
        this.overrides = overrides;
    }

    /**
     * Returns the configuration of a new actor system: the application's, with the node's address.
     *
     * @param name the name of the actor system
     */
    Config config(Config applicationConfig, String name) {
        // Compare by value, because Akka creates an equal object at each start.
        if (!applicationConfig.equals(given)) {
            given = applicationConfig;
            config = overrides.withFallback(applicationConfig).resolve();
            addresses.assign(seedNodes(), name);
            Address address = addresses.of(node);
            config = ConfigFactory.parseString("akka { remote.artery.canonical { hostname = \""
                    + address.host().get() + "\", port = " + address.port().get() + " } }").withFallback(config);
            configResults = null;
        }
        return config;
    }

    /** Keeps the configuration of a new actor system, so that the next start need not merge the defaults again. */
    void keep(Config merged) {
        if (configResults == null) {
            config = merged;
            configResults = new ConfigResults(config);
        }
    }

    List<String> seedNodes() {
        return config.getConfig("akka").getStringList("cluster.seed-nodes");
    }

    /** Returns the cache for the configuration, or null during the first start. */
    ConfigResults configResults() {
        return configResults;
    }
}
