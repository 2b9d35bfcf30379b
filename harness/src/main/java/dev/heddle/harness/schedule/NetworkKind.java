package dev.heddle.harness.schedule;

import java.util.Locale;

/** The delivery guarantees of the network between nodes. */
public enum NetworkKind {
    /** Messages between two actors stay in order, as with TCP. A crash or a cut resets the connection. */
    FIFO,
    /** Messages may be reordered, lost and duplicated. */
    UDP;

    /** Returns the name on the command line and in files. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }
}
