package dev.heddle.akka.persistence;

import akka.actor.ExtendedActorSystem;
import akka.coordination.lease.LeaseSettings;
import com.typesafe.config.ConfigValueFactory;
import dev.heddle.akka.actor.ActorHost;
import dev.heddle.akka.persistence.DatabaseAdvice.Host;
import dev.heddle.harness.schedule.Replacement;
import dev.heddle.system.reflection.Internals;
import org.jspecify.annotations.Nullable;

/** The methods called by the advice on leases. They decide how much of a lease is simulated. */
public final class LeaseAdvice {
    private enum Simulated {
        /** Outside a simulation, if the scenario includes the lease's server, or if the replacement is turned off. */
        NOTHING,
        /** The Kubernetes lease and its actor run. */
        SERVER,
        /** A {@link SimulatedLease} takes the place of the configured class. */
        LEASE
    }

    private LeaseAdvice() {}

    /** Returns the lease that a {@code LeaseProvider} hands out, or null if it must load the configured class. */
    public static @Nullable Object lease(Object provider, Object settings) {
        LeaseSettings lease = (LeaseSettings) settings;
        if (simulatedFor(lease) != Simulated.LEASE) {
            return null;
        }
        return new SimulatedLease(database(), Internals.read(provider, ExtendedActorSystem.class), lease);
    }

    /** Returns the settings for the configured class. Without a namespace, it would read one from a file of its pod. */
    public static Object settings(Object settings) {
        LeaseSettings lease = (LeaseSettings) settings;
        if (simulatedFor(lease) != Simulated.SERVER) {
            return settings;
        }
        return new LeaseSettings(lease.leaseName(), lease.ownerName(), lease.timeoutSettings(),
                lease.leaseConfig().withValue("namespace", ConfigValueFactory.fromAnyRef("default")));
    }

    /** Returns the client with which an actor of the Kubernetes lease reaches its server. */
    public static Object kubernetesApi(Object real, Object settings) {
        LeaseSettings lease = (LeaseSettings) settings;
        return simulatedFor(lease) == Simulated.SERVER ? SimulatedKubernetesApi.create(database(), lease) : real;
    }

    /** Called before an actor of the Kubernetes lease tells its owner that the lease is lost. */
    public static void beforeLoss(Object actor, Object callback) {
        if (ActorHost.current() instanceof Host host) {
            LeaseServer.recordLoss(host.database(), Internals.read(actor, LeaseSettings.class).leaseName(), callback);
        }
    }

    private static Simulated simulatedFor(LeaseSettings lease) {
        if (!DatabaseAdvice.replaces(Replacement.LEASE)) {
            return Simulated.NOTHING;
        }
        // In a shared actor system, the lease's actor would belong to no node, and would survive its owner's crash.
        if (!((Host) ActorHost.current()).canRunPlugins()) {
            return Simulated.LEASE;
        }
        if (ServerSettings.nameServer(lease.leaseConfig())) {
            return Simulated.NOTHING;
        }
        // In asynchronous time, the actor's timeouts could expire at any step, so no lease would be exclusive.
        boolean canRun = database().isTimeSimulated() && new LeaseRules(lease).hasKubernetesLibrary();
        return canRun ? Simulated.SERVER : Simulated.LEASE;
    }

    private static DatabaseCalls database() {
        return ((Host) ActorHost.current()).database();
    }
}
