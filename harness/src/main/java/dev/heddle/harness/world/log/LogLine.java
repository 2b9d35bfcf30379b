package dev.heddle.harness.world.log;

/**
 * A line that the application logged or printed.
 *
 * @param source the name of the actor that wrote the line, such as {@code n1/worker}
 * @param level a level such as {@code INFO}, or {@code OUT} and {@code ERR} for printed text
 */
public record LogLine(String source, String level, String text) {
    /** The level of a line with the stack of a deadlocked thread: its frames, innermost first. */
    public static final String STACK = "STACK";
    /** The level of a line about a file that lost changes in a power loss. */
    public static final String DISK = "DISK";

    /** The text between two frames of a {@link #STACK}. */
    public static final String CALLED_BY = " < ";
}
