package dev.heddle.akka.process;

/** The delivery modes for a message between actor systems. */
enum Route {
    /** Delivered in order with other messages, but lost if the connection breaks. */
    ORDINARY,
    /** Like {@link #ORDINARY}, for an actor selection below {@code /user}. Its recipient is the root actor. */
    USER_SELECTION,
    /** Delivered in order with other messages, and lost only if the receiver crashes. */
    RELIABLE,
    /** Delivered reliably over a separate connection, so it can overtake ordinary messages. */
    CONTROL,
    /** Lost if the connection breaks, but not held up while an ordinary message is serialized or deserialized. */
    HEARTBEAT;

    /** Returns true if Artery would use its control stream. */
    boolean isControl() {
        return this == CONTROL || this == HEARTBEAT;
    }

    boolean isLossless() {
        return this == RELIABLE || this == CONTROL;
    }
}
