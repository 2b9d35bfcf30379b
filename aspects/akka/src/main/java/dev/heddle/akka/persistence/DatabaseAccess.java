package dev.heddle.akka.persistence;

import com.typesafe.config.Config;
import dev.heddle.jvm.SimulatedThread;
import dev.heddle.system.journal.Database;
import dev.heddle.system.journal.StoredEvent;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;

/** The connection of the simulated plugins to the engine. */
public interface DatabaseAccess {
    /** Returns the database of the current execution. */
    Database database();

    /** Returns the name of the node whose code is running. */
    String node();

    /** Returns the virtual time. */
    long nowNanos();

    /**
     * Sends a request of the running actor to the database. It arrives as a separate event, and is lost if the node
     * crashes before that.
     *
     * @param text the request in schedules
     * @param fails called instead of {@code arrives} if the request fails
     */
    void request(String text, Runnable arrives, Consumer<Throwable> fails);

    /**
     * Sends a request that stores a change, see {@link #request}. If the change is lost after the running handler has
     * answered a client, {@code answers-are-durable} is violated.
     */
    void persist(String text, Runnable arrives, Consumer<Throwable> fails);

    /** Completes the writes that the running actor sent before it restarted. */
    void completeWrites();

    /** Runs code as the running actor, at the first multiple of an interval after the next event is stored. */
    void afterNextEvent(Duration interval, Runnable poll);

    /** Returns the simulated queries for each read journal that was handed to the application. */
    Map<Object, Queries> readJournals();

    /** Returns the key of an actor's data. File-based plugins store data per node; other plugins share it. */
    default String key(Config plugin, String persistenceId) {
        boolean files = plugin.getString("class").matches(".*\\.(LeveldbJournal|LocalSnapshotStore)");
        return files ? node() + " " + persistenceId : persistenceId;
    }

    /** Returns false for an event in the files of another node. */
    default boolean sees(StoredEvent event) {
        String persistenceId = event.header().persistenceId();
        return event.key().equals(persistenceId) || event.key().equals(node() + " " + persistenceId);
    }

    /** Reports a request that the simulated database does not know, and returns the error that ends the caller. */
    static Error unknown(String plugin, String request) {
        return SimulatedThread.current().refuse("sent the simulated " + plugin + " a request that it does not know: "
                + request, "use only the standard requests of Akka Persistence and its queries");
    }
}
