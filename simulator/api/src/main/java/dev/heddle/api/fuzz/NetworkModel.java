package dev.heddle.api.fuzz;

/** The guarantees of the network between nodes. */
public enum NetworkModel {
    /** Keeps messages in order, like TCP. */
    FIFO,
    /** Loses, duplicates and reorders messages. */
    UDP
}
