package dev.heddle.debugger.command;

/** The output of the debugger. */
@FunctionalInterface
public interface Screen {
    /** Shows a line, which contains no line breaks. */
    void show(Style style, String line);
}
