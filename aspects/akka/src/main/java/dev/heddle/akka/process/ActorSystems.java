package dev.heddle.akka.process;

import akka.actor.ActorSystemImpl;
import com.typesafe.config.Config;
import dev.heddle.akka.cluster.ConfigResults;
import dev.heddle.akka.cluster.MemberList;
import dev.heddle.jvm.SimulatedJvm;
import dev.heddle.system.cluster.NodeAddresses;
import dev.heddle.system.cluster.SystemAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The actor systems that the application has created in one process. */
final class ActorSystems {

    private final NodeConfigs nodeConfigs;
    private final NodeAddresses addresses;
    private final List<ActorSystemImpl> started = new ArrayList<>();
    /** The configurations by system name, in creation order. */
    private final Map<String, NodeConfigs.Configuration> configurations = new LinkedHashMap<>();
    private ActorSystemImpl clustered;

    ActorSystems(NodeConfigs nodeConfigs, NodeAddresses addresses) {
        this.nodeConfigs = nodeConfigs;
        this.addresses = addresses;
    }

    /** Returns the configuration of a new actor system: the application's, with the node's address. */
    Config configure(ClassLoader loader, Config given, String name) {
        NodeConfigs.Configuration configuration =
                SimulatedJvm.withoutEffect(() -> nodeConfigs.configure(given, loader));
        configurations.put(name, configuration);
        RemotingSettings remoting = configuration.remoting;
        SystemAddress address = remoting.isEnabled()
                ? addresses.claim(nodeConfigs.node, remoting.address(name), remoting.seedNodes(),
                        remoting.isClustered())
                : null;
        return SimulatedJvm.withoutEffect(() -> configuration.at(address));
    }

    /** Called when an actor system has started. */
    void add(ActorSystemImpl system) {
        started.add(system);
        configurations.get(system.name()).keep(system.settings().config());
        clustered = MemberList.isClustered(system) ? system : clustered;
    }

    /** Returns the systems that have not terminated, oldest first. */
    List<ActorSystemImpl> running() {
        return started.stream().filter(system -> !system.whenTerminated().isCompleted()).toList();
    }

    /** Returns the latest system that uses Akka Cluster, or null. */
    ActorSystemImpl clustered() {
        return clustered;
    }

    /** Returns true if the clustered system, which must exist, is configured to exit the JVM when it shuts down. */
    boolean exitsJvmWithCluster() {
        return configurations.get(clustered.name()).exitsJvm;
    }

    /** Returns the cache for the cluster configuration, or null during the node's first start. */
    ConfigResults configResults() {
        return clustered == null ? null : configurations.get(clustered.name()).results();
    }

    /** Returns the prefix for the names of a system's actors. It is empty for the first system of the process. */
    String prefix(String systemName) {
        return configurations.size() < 2 || configurations.keySet().iterator().next().equals(systemName)
                ? ""
                : systemName + ":";
    }
}
