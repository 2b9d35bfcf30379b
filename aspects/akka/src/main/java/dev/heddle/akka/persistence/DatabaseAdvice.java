package dev.heddle.akka.persistence;

import akka.actor.ActorRef;
import akka.actor.ExtendedActorSystem;
import akka.persistence.Persistence;
import akka.persistence.state.DurableStateStoreRegistry;
import com.typesafe.config.Config;
import dev.heddle.akka.actor.Activity;
import dev.heddle.akka.actor.ActorHost;
import dev.heddle.harness.schedule.Replacement;
import dev.heddle.system.reflection.Internals;
import dev.heddle.system.service.DatabaseAtUrl;

/**
 * The methods called by the Akka Persistence advice. The methods that create a plugin return null if the application's
 * own implementation must run: outside a simulation, if the scenario includes its server, or if its {@link Replacement}
 * is turned off.
 */
public final class DatabaseAdvice {
    /** An {@link ActorHost} that gives its actors a simulated database. */
    public interface Host {
        DatabaseCalls database();

        /** Returns true if the actors and threads of a plugin belong to a node, so that they can call a database. */
        default boolean canRunPlugins() {
            return false;
        }
    }

    private static final String SHARED_POOLS = "akka-persistence-jdbc.shared-databases.";

    private DatabaseAdvice() {}

    /** Returns the simulated journal or snapshot store for a plugin. */
    public static ActorRef plugin(Object persistence, String name, Config config) {
        ExtendedActorSystem system = ((Persistence) persistence).system();
        boolean isJournal = config.hasPath("replay-filter");
        if (!replaces(isJournal ? Replacement.JOURNAL : Replacement.SNAPSHOT_STORE)) {
            return null;
        }
        Host host = (Host) ActorHost.current();
        if (runsItself(host, system, name, config.atPath(name))) {
            return null;
        }
        return isJournal
                ? new SimulatedJournal(host.database(), system, name, config)
                : new SimulatedSnapshots(host.database(), system, name, config);
    }

    /**
     * Returns the simulated provider of a read journal or of a durable state store.
     *
     * @param registry the extension that asks for the provider
     * @param name the path of the plugin's configuration
     */
    public static Object provider(Object registry, String name, Config overrides) {
        ExtendedActorSystem system = Internals.read(registry, ExtendedActorSystem.class);
        boolean isStateStore = registry instanceof DurableStateStoreRegistry;
        // Queries follow the journal, whose events they read.
        if (!replaces(isStateStore ? Replacement.STATE_STORE : Replacement.JOURNAL)) {
            return null;
        }
        Host host = (Host) ActorHost.current();
        if (runsItself(host, system, name, overrides)) {
            return null;
        }
        if (isStateStore) {
            return new SimulatedStates(host.database(), system, name);
        }
        return ReadJournals.provider(host.database(), system, overrides.withFallback(system.settings().config()), name);
    }

    /** Returns the simulated queries of a read journal, or null if the read journal is not simulated. */
    public static Queries queries(Object readJournal) {
        return ActorHost.current() instanceof Host host ? host.database().readJournals().get(readJournal) : null;
    }

    /** Returns true if a persistent actor must not start the timer that limits its recovery. */
    public static boolean skipsRecoveryTimeout() {
        return replaces(Replacement.JOURNAL);
    }

    /** Called before a typed persistent actor handles a command. */
    public static void beforeCommand() {
        if (Activity.current() != null) {
            Activity.current().beginHandler();
        }
    }

    private static boolean runsItself(Host host, ExtendedActorSystem system, String plugin, Config overrides) {
        if (!host.canRunPlugins()) {
            return false;
        }
        Config all = overrides.withFallback(system.settings().config());
        if (pointsToDatabase(all, plugin)) {
            return true;
        }
        // The simulated queries would not see the events of a real journal.
        String writer = plugin + ".write-plugin";
        return all.hasPath(writer) && pointsToDatabase(all, all.getString(writer));
    }

    /** Returns true if the settings of a plugin, or of the pool that it shares, name a database in the scenario. */
    private static boolean pointsToDatabase(Config all, String plugin) {
        if (plugin.isEmpty()) {
            return false;
        }
        String path = connectionSettingsOf(all, plugin);
        if (!all.hasPath(path)) {
            return false;
        }
        Config settings = all.getConfig(path);
        return ServerSettings.nameServer(settings) || settings.entrySet().stream()
                .anyMatch(setting -> setting.getValue().unwrapped() instanceof String value && namesDatabase(value));
    }

    /** Returns the path of the R2DBC connection factory or the JDBC pool that a plugin shares, or else its own path. */
    private static String connectionSettingsOf(Config all, String plugin) {
        String factory = plugin + ".use-connection-factory";
        String shared = plugin + ".use-shared-db";
        String pool = all.hasPath(shared) ? all.getString(shared) : "";
        if (all.hasPath(factory)) {
            return all.getString(factory);
        }
        return pool.isEmpty() ? plugin : SHARED_POOLS + pool;
    }

    /** Returns true for the scenario's H2 URL, and for a PostgreSQL URL or driver if a PostgreSQL server is running. */
    private static boolean namesDatabase(String value) {
        return DatabaseAtUrl.exists(value)
                || (value.contains("postgres") && ActorHost.current().jvm().port().servers().containsKey("postgresql"));
    }

    /** Returns true if the calling code has a simulated database, and the replacement is not turned off. */
    static boolean replaces(Replacement replacement) {
        ActorHost host = ActorHost.current();
        return host instanceof Host && host.jvm().port().replaces(replacement);
    }
}
