package dev.heddle.api;

import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A query that shows whether an acknowledged command is still in effect.
 *
 * @param query a message, as for {@link Scenario#clientsSend}; it may be sent several times. For the call of a
 *     {@link Session}, it is a request such as {@code GET /orders/7}, which is sent with that call's cookies and
 *     headers, or a {@code Callable} that runs on the client's machine.
 * @param confirms accepts the answers to the query that show the command's effect, even after later commands
 * @see Property#acknowledgedCommandsSurvive
 */
public record ReadBack(Object query, Predicate<Object> confirms) {
    public ReadBack {
        Objects.requireNonNull(query, "the query of a ReadBack is null");
        Objects.requireNonNull(confirms, "the predicate of a ReadBack is null");
    }

    /** A function that recognizes acknowledgements, and says how to check them. */
    @FunctionalInterface
    public interface Acknowledgements {
        /**
         * Returns the query for an acknowledged command, or null if the answer is not an acknowledgement.
         *
         * @param client the address for the answer to the query
         */
        @Nullable
        ReadBack readBack(Object command, Object answer, Client client);
    }
}
