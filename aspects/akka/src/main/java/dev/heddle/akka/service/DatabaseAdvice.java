package dev.heddle.akka.service;

import akka.actor.ActorRef;
import com.typesafe.config.Config;
import dev.heddle.akka.actor.Activity;
import dev.heddle.akka.actor.ActorHost;
import dev.heddle.akka.persistence.Plugins;
import dev.heddle.akka.persistence.Queries;
import dev.heddle.harness.invariant.Remark;

/**
 * The methods that the advice on Akka Persistence and on leases calls. The methods that create a plugin or a lease
 * return null outside of a simulation.
 */
public final class DatabaseAdvice {
    /** An {@link ActorHost} that gives its actors a simulated database. */
    public interface Host {
        DatabaseCalls database();
    }

    private DatabaseAdvice() {}

    /** Returns the simulated journal or snapshot store for a plugin. */
    public static ActorRef plugin(Object persistence, String name, Config config) {
        replaces(name);
        return ActorHost.current() instanceof Host host
                ? Plugins.create(host.database(), persistence, name, config)
                : null;
    }

    /**
     * Returns the simulated provider of a read journal or of a store for durable states.
     *
     * @param registry the extension that asks for the provider
     * @param name the path of the plugin's configuration
     */
    public static Object provider(Object registry, String name, Config overrides) {
        replaces(name);
        return ActorHost.current() instanceof Host host
                ? Plugins.createProvider(host.database(), registry, name, overrides)
                : null;
    }

    /** Returns the simulated queries of a read journal, or null if the read journal is not simulated. */
    public static Queries queries(Object readJournal) {
        return ActorHost.current() instanceof Host host ? host.database().readJournals().get(readJournal) : null;
    }

    public static Object lease(Object settings) {
        replaces("the lease");
        return ActorHost.current() instanceof Host host ? Plugins.createLease(host.database(), settings) : null;
    }

    /** Called before a typed persistent actor handles a command. */
    public static void handlesCommand() {
        if (Activity.current() != null) {
            Activity.current().beginHandler();
        }
    }

    /** Tells the user that a plugin is not tested, unless the plugin is only a placeholder. */
    private static void replaces(String plugin) {
        if (ActorHost.current() instanceof Host && !plugin.contains("inmem") && !plugin.contains("no-snapshot")
                && !plugin.startsWith("heddle")) {
            ActorHost.current().jvm().port().remark(new Remark(Remark.Topic.REPLACED, plugin));
        }
    }
}
