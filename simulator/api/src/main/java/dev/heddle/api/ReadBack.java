package dev.heddle.api;

import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A query that shows whether an acknowledged command is still in effect.
 *
 * @param query a message, as for {@link Scenario#clientsSend}; it may be sent several times. For a call made by a
 *     {@link Session}, it is a request such as {@code GET /orders/7}, which is sent with that call's cookies and
 *     headers, or a {@code Callable} that runs on the client's machine.
 * @param confirms matches the replies to the query that show the command's effect, even after later commands
 * @see Property#acknowledgedCommandsSurvive
 */
public record ReadBack(Object query, Predicate<Object> confirms) {
    public ReadBack {
        Objects.requireNonNull(query, "query must not be null");
        Objects.requireNonNull(confirms, "predicate must not be null");
    }

    /** Returns a query that is confirmed only by a reply of this type. */
    public static <R> ReadBack of(Object query, Class<R> reply, Predicate<R> confirms) {
        return new ReadBack(query, any -> reply.isInstance(any) && confirms.test(reply.cast(any)));
    }

    /**
     * Returns the read-backs for the commands of one type.
     *
     * @param acknowledges matches replies indicating that the command has taken effect
     */
    public static <C, R> Acknowledgements after(
            Class<C> command, Class<R> reply, Predicate<R> acknowledges, Factory<C, R> readBack) {
        return (sent, received, client) -> {
            boolean applies = command.isInstance(sent) && reply.isInstance(received);
            return applies && acknowledges.test(reply.cast(received))
                    ? readBack.create(command.cast(sent), reply.cast(received), client) : null;
        };
    }

    /** A function that creates the query for an acknowledged command. */
    @FunctionalInterface
    public interface Factory<C, R> {
        /** @param client the address for the reply to the query */
        ReadBack create(C command, R acknowledgement, Client client);
    }

    /** A function that recognizes acknowledgements and specifies how to check them. {@link #after} creates one. */
    @FunctionalInterface
    public interface Acknowledgements {
        /**
         * Returns the query for an acknowledged command, or null if the reply is not an acknowledgement.
         *
         * @param client the address for the reply to the query
         */
        @Nullable
        ReadBack readBack(Object command, Object reply, Client client);
    }
}
