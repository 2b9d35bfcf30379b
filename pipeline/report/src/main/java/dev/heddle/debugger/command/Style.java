package dev.heddle.debugger.command;

/** The line styles, for screens that support colour. */
public enum Style {
    /** The reply to a command. */
    TEXT,
    /** A step's event. */
    EVENT,
    /** An effect of a step. */
    EFFECT,
    /** A violation. */
    ALERT,
    /** An informational message. */
    NOTE
}
