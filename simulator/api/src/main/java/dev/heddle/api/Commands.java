package dev.heddle.api;

import dev.heddle.harness.support.text.ObjectText;
import dev.heddle.harness.support.text.StableText;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The commands that clients send. Each command is stored as a string in schedules and sent to an actor as a message.
 */
public interface Commands {
    /** A function that creates a command, for {@link Scenario#clientsSend}. */
    @FunctionalInterface
    interface Generator extends Function<RandomSource, Object> {}

    /** A function that creates a command with a reply address, for {@link Scenario#clientsAsk}. */
    @FunctionalInterface
    interface AskGenerator extends BiFunction<RandomSource, Client, Object> {}

    /** A function that creates one command of {@link Scenario#commandsInOrder}, given the address for its reply. */
    @FunctionalInterface
    interface Listed extends Function<Client, Object> {}

    /** Returns the text of the next command, or null if there is none. It must depend only on the random source. */
    @Nullable
    String next(RandomSource random);

    /**
     * Returns the message for the text of a command.
     *
     * @param client the address for replies, which are recorded
     * @throws IllegalArgumentException if there is no such command; its message is shown to the user
     */
    Object message(String text, Client client);

    /** Returns true if clients send commands to the given node. By default, they send to every node. */
    default boolean addresses(String node) {
        return true;
    }

    /** Returns true if clients send this command to a node. Defaults to {@link #addresses}. */
    default boolean sends(String text, String node) {
        return addresses(node);
    }

    /**
     * Returns the path of the receiving actor, relative to the node's actor. Defaults to an empty path, meaning the
     * node's actor itself.
     */
    default String receiver(String text) {
        return "";
    }

    /**
     * Returns an id for the command's operation, or null if every command is a new operation. Commands from the same
     * client with equal ids, such as retries, count as one operation.
     */
    default @Nullable String operation(String text) {
        return null;
    }

    /**
     * Returns the text of a command that a healthy system always answers, or null if there is none. During the recovery
     * phase of an execution ({@link Scenario#recoversWithin}), it is sent to each node in turn while nothing
     * else is pending.
     *
     * @param count the number of probes already sent
     */
    default @Nullable String probe(int count) {
        return null;
    }

    /**
     * Returns the text of a reply in the clients' history. By default it is formatted like a message in
     * schedules.
     */
    default String response(Object message) {
        return StableText.of(ObjectText.exact(message));
    }

    /**
     * Returns true if a client should send its next commands to the node that sent this reply, as it would to a
     * leader. False by default.
     *
     * @param reply the text returned by {@link #response}
     */
    default boolean serves(String reply) {
        return false;
    }
}
