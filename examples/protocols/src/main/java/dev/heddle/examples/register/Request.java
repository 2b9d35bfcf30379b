package dev.heddle.examples.register;

/** A client's request to any node of the register. */
sealed interface Request {
    /** The reply to a write. */
    String DONE = "done";
    /** The value of a register before the first write. */
    String NOTHING = "nothing";

    /** A request to write a value. The reply is {@link #DONE}. */
    record Write(String value) implements Request {}

    /** A request for the current value. */
    record Read() implements Request {}
}
