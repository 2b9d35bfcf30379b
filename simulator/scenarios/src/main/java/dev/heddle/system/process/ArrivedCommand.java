package dev.heddle.system.process;

import dev.heddle.api.Client;
import dev.heddle.harness.world.delivery.Message;
import java.util.function.Function;

/**
 * A client's command that has reached its process.
 *
 * @param path the path of the receiving actor without its leading slash, or an empty string
 * @param contents creates the message, given the client that receives its reply
 * @param sinceNanos the simulated time of its arrival
 */
public record ArrivedCommand(Message arrived, String path, Function<Client, Object> contents, long sinceNanos) {
    /** The steps in which a command may be passed to the application. */
    public enum DeliveryTime {
        /** The step in which the command reaches its process. */
        ON_ARRIVAL,
        /** A later step, because the application was not ready. */
        AFTER_WAITING
    }
}
