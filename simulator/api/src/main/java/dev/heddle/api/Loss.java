package dev.heddle.api;

/** The kinds of loss that a node can suffer; see {@link Scenario#atMost}. */
public enum Loss {
    /** Its memory, in any {@link Fault#CRASH}. */
    PROCESS,
    /** The writes that it has not synced, in a crash with a power loss. */
    POWER,
    /** All of its files, in a {@link Fault#DISK_LOSS}. */
    DISK
}
