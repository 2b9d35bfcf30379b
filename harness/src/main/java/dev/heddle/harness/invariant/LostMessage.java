package dev.heddle.harness.invariant;

/**
 * A message that had no effect.
 *
 * @param node the name of the node whose actor sent it, or did not handle it
 * @param receiver the actor that it was sent to, such as {@code n1/worker}; for {@code REPLIED_EARLY}, the client
 *     that received the reply
 * @param text the message
 * @param reason the reason for the loss
 * @param afterFault true if a fault had affected the node long before, which makes the loss a question
 */
public record LostMessage(String node, String receiver, String text, Reason reason, boolean afterFault) {
    /** The reasons why a message or a write is lost. */
    public enum Reason {
        /** The receiver has stopped, or never existed. */
        DEAD_LETTER,
        /** The receiver does not handle messages of this kind. */
        UNHANDLED,
        /** A request to store an event failed, and the handler that sent it had already replied to a client. */
        REPLIED_EARLY
    }
}
