package dev.heddle.akka.process;

import akka.actor.ActorSystemImpl;
import akka.actor.CoordinatedShutdown;
import com.typesafe.config.Config;
import dev.heddle.akka.cluster.ConfigResults;
import dev.heddle.akka.cluster.MemberList;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.system.cluster.NodeAddresses;
import dev.heddle.system.cluster.SystemAddress;
import dev.heddle.system.process.ProcessHost;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import scala.concurrent.ExecutionContext;

/** The actor systems that the application has created in one process. */
final class ActorSystems {

    private final NodeConfigs nodeConfigs;
    private final NodeAddresses addresses;
    private final List<ActorSystemImpl> started = new ArrayList<>();
    /** The configurations by system name, in creation order. */
    private final Map<String, NodeConfigs.Configuration> configurations = new LinkedHashMap<>();
    /** The systems whose shutdown hooks have started. */
    private final List<ActorSystemImpl> shuttingDown = new ArrayList<>();
    /** The systems whose shutdown hooks have finished without terminating them. */
    private final List<ActorSystemImpl> leftRunning = new ArrayList<>();
    private ActorSystemImpl clustered;

    ActorSystems(NodeConfigs nodeConfigs, NodeAddresses addresses) {
        this.nodeConfigs = nodeConfigs;
        this.addresses = addresses;
    }

    /** Claims an address for a new actor system, and returns the application's configuration with that address. */
    Config claimAddress(ClassLoader loader, Config applicationConfig, String name) {
        NodeConfigs.Configuration configuration =
                Carrier.withoutEffect(() -> nodeConfigs.configure(applicationConfig, loader));
        configurations.put(name, configuration);
        RemotingSettings remoting = configuration.remoting;
        SystemAddress address = remoting.isEnabled()
                ? addresses.claim(nodeConfigs.node, remoting.address(name), remoting.seedNodes(),
                        remoting.isClustered())
                : null;
        return Carrier.withoutEffect(() -> configuration.withAddress(address));
    }

    /** Called when an actor system has started. */
    void add(ActorSystemImpl system) {
        started.add(system);
        configurations.get(system.name()).cache(system.settings().config());
        if (MemberList.isClustered(system)) {
            clustered = system;
        }
    }

    /** Returns the systems that have not terminated, oldest first. */
    List<ActorSystemImpl> running() {
        return started.stream().filter(system -> !system.whenTerminated().isCompleted()).toList();
    }

    /** Runs the coordinated shutdown of each system that has a shutdown hook. Returns false if none has one. */
    boolean startShutdownHooks(ProcessHost host) {
        List<ActorSystemImpl> hooked =
                running().stream().filter(system -> configurations.get(system.name()).hasShutdownHook).toList();
        shuttingDown.addAll(hooked);
        hooked.forEach(system -> host.process().run(nodeConfigs.node.endpoint(), () -> runShutdownHook(system, host)));
        return !hooked.isEmpty();
    }

    private void runShutdownHook(ActorSystemImpl system, ProcessHost host) {
        CoordinatedShutdown.get(system).run(CoordinatedShutdown.jvmExitReason()).onComplete(result -> {
            // A phase may have failed, or terminate-actor-system may be off. The JVM exits nevertheless.
            if (!system.whenTerminated().isCompleted()) {
                leftRunning.add(system);
                host.restartIfEnded();
            }
            return null;
        }, ExecutionContext.fromExecutor(Runnable::run));
    }

    /** Returns true if shutdown hooks have started, and all of them have finished. */
    boolean haveShutdownHooksEnded() {
        return !shuttingDown.isEmpty() && shuttingDown.stream()
                .allMatch(system -> system.whenTerminated().isCompleted() || leftRunning.contains(system));
    }

    /** Returns the latest system that uses Akka Cluster, or null. */
    ActorSystemImpl clustered() {
        return clustered;
    }

    /** Returns true if the clustered system, which must exist, is configured to exit the JVM when it shuts down. */
    boolean exitsJvmWithCluster() {
        return configurations.get(clustered.name()).exitsJvm;
    }

    /**
     * Returns the cache for the cluster configuration. Returns null until a clustered system has started in this
     * process, and while another one with the same name starts with a new address.
     */
    ConfigResults configResults() {
        return clustered == null ? null : configurations.get(clustered.name()).results();
    }

    /** Returns the prefix for the names of a system's actors. It is empty for the first system of the process. */
    String prefix(String systemName) {
        return isFirstSystem(systemName) ? "" : systemName + ":";
    }

    private boolean isFirstSystem(String systemName) {
        if (configurations.size() < 2) {
            return true;
        }
        String oldest = configurations.keySet().iterator().next();
        return oldest.equals(systemName);
    }
}
