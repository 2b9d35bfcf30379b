package dev.heddle.harness.toy;

/** The seeded bugs of the toy target. */
public enum Bug {
    NONE,
    /** A candidate with only its own vote also votes for a rival, so some message orders elect two leaders. */
    VOTES_TWICE,
    /** A vote is granted before it is synced, so a crash can lead to two leaders. */
    FORGETS
}
