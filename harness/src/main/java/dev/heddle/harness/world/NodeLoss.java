package dev.heddle.harness.world;

/** The kinds of loss that a node can suffer. */
public enum NodeLoss {
    /** Its memory, in any crash. */
    PROCESS,
    /** Its unsynced writes. */
    POWER,
    /** All of its files and records. */
    DISK
}
