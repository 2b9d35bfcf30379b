package dev.heddle.akka.service;

import akka.actor.ActorRef;
import com.typesafe.config.Config;
import dev.heddle.akka.actor.Activity;
import dev.heddle.akka.actor.ActorHost;
import dev.heddle.akka.persistence.Plugins;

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
        return ActorHost.current() instanceof Host host
                ? Plugins.create(host.database(), persistence, name, config)
                : null;
    }

    /** Returns the simulated store for durable states, or null if the registry is for another kind of plugin. */
    public static Object stateStore(Object registry) {
        return ActorHost.current() instanceof Host host
                ? Plugins.createStateStore(host.database(), registry, ActorHost.current().system())
                : null;
    }

    public static Object lease(Object settings) {
        return ActorHost.current() instanceof Host host ? Plugins.createLease(host.database(), settings) : null;
    }

    /** Called before a typed persistent actor handles a command. */
    public static void handlesCommand() {
        if (Activity.current() != null) {
            Activity.current().beginHandler();
        }
    }
}
