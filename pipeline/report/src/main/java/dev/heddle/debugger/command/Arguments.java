package dev.heddle.debugger.command;

import dev.heddle.debugger.DebuggerException;

/** Parses command arguments. */
final class Arguments {
    private Arguments() {}

    /** Returns true for a non-negative integer. */
    static boolean number(String text) {
        return text.matches("[0-9]{1,9}");
    }

    /** Parses a positive integer; returns the default for an empty string. */
    static int count(String text, int otherwise) {
        if (text.isEmpty()) {
            return otherwise;
        } else if (!number(text) || Integer.parseInt(text) == 0) {
            throw new DebuggerException("invalid number of steps '" + text + "'; use a positive integer");
        }
        return Integer.parseInt(text);
    }

    /** Parses a step number, which may be 0. */
    static int step(String text) {
        if (!number(text)) {
            throw new DebuggerException("invalid step '" + text + "'; use a step number, or 0 for the beginning");
        }
        return Integer.parseInt(text);
    }

    /** Throws an exception unless the text is empty. */
    static void none(String text) {
        if (!text.isEmpty()) {
            throw new DebuggerException("unexpected argument '" + text + "': this command takes no arguments");
        }
    }

    /** Throws an exception if the text is empty. */
    static String some(String text, String form) {
        if (text.isEmpty()) {
            throw new DebuggerException("missing argument; usage: " + form);
        }
        return text;
    }
}
