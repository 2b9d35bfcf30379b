package dev.heddle.debugger.command;

/** The kinds of lines, for a screen with colours. */
public enum Style {
    /** The reply to a command. */
    TEXT,
    /** The event of a step. */
    EVENT,
    /** An effect of a step. */
    EFFECT,
    /** A violation. */
    ALERT,
    /** A remark. */
    NOTE
}
