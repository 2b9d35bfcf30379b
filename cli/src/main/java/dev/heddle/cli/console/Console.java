package dev.heddle.cli.console;

import dev.heddle.debugger.command.Screen;

/** The debugger's input and output. */
public interface Console extends Screen, AutoCloseable {
    /** Reads the next line. Returns null at the end of the input. */
    String read(String prompt);

    /** Returns true if a person is typing, so a mistake need not end the session. */
    boolean interactive();

    @Override
    void close();
}
