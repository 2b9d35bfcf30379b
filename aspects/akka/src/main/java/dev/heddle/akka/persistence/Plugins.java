package dev.heddle.akka.persistence;

import akka.actor.ActorRef;
import akka.actor.ExtendedActorSystem;
import akka.coordination.lease.LeaseSettings;
import akka.persistence.Persistence;
import akka.persistence.state.DurableStateStoreRegistry;
import com.typesafe.config.Config;
import dev.heddle.system.reflection.Internals;

/** The factory of the simulated plugins, which replace whatever database the application's configuration names. */
public final class Plugins {
    private Plugins() {}

    /**
     * Returns a journal or a snapshot store.
     *
     * @param persistence the extension that asks for the plugin
     * @param name the path of the plugin's configuration
     */
    public static ActorRef create(DatabaseAccess database, Object persistence, String name, Config config) {
        ExtendedActorSystem system = ((Persistence) persistence).system();
        return config.hasPath("replay-filter")
                ? new SimulatedJournal(database, system, name, config)
                : new SimulatedSnapshots(database, system, name, config);
    }

    /**
     * Returns the provider of a read journal, or of a store for durable states.
     *
     * @param registry the extension that asks for the provider
     */
    public static Object createProvider(DatabaseAccess database, Object registry, String name, Config overrides) {
        ExtendedActorSystem system = Internals.read(registry, ExtendedActorSystem.class);
        return registry instanceof DurableStateStoreRegistry
                ? new SimulatedStates(database, system)
                : ReadJournals.provider(database, system, overrides.withFallback(system.settings().config()), name);
    }

    /** Returns the configuration of these {@link LeaseSettings}. */
    public static Config settingsOfLease(Object settings) {
        return ((LeaseSettings) settings).leaseConfig();
    }

    /** Returns a lease with these {@link LeaseSettings}. */
    public static Object createLease(DatabaseAccess database, Object settings) {
        return new SimulatedLease(database, (LeaseSettings) settings);
    }
}
