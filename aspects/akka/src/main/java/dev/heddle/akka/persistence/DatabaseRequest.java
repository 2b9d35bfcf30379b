package dev.heddle.akka.persistence;

import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A request to the simulated database.
 *
 * @param peer the name by which a fault slows the server down
 * @param text the request's text in schedules
 * @param work carries the request out, and returns the code that tells the caller the result
 * @param fails tells the caller that the request has failed or timed out
 */
record DatabaseRequest(String peer, String text, Supplier<Runnable> work, Consumer<Throwable> fails) {
    /** Creates a request of a persistence plugin. */
    DatabaseRequest(String text, Supplier<Runnable> work, Consumer<Throwable> fails) {
        this("journal", text, work, fails);
    }
}
