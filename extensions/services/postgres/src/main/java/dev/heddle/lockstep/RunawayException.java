package dev.heddle.lockstep;

import java.io.IOException;

/** Thrown if a server process runs for too long without blocking. The server must then be closed. */
public final class RunawayException extends IOException {
    private static final long serialVersionUID = 1L;

    /** @param work what the process did in its turn, such as "worked for 10s" */
    RunawayException(String work) {
        super("the server " + work + " without blocking");
    }
}
