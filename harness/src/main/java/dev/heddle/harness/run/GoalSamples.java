package dev.heddle.harness.run;

/** The values of a goal shortly before its deadline. */
final class GoalSamples {

    /** The share of the time below which a goal that comes and goes holds only briefly. */
    private static final double BRIEF_SHARE = 0.25;

    private long heldNanos;
    private long brokenNanos;
    private boolean held;
    private boolean relapsed;

    /** Records the goal's value for the given time. */
    void add(boolean holds, long lengthNanos) {
        if (holds) {
            heldNanos += lengthNanos;
        } else {
            relapsed |= held && brokenNanos > 0;
            brokenNanos += lengthNanos;
        }
        held = holds;
    }

    /** Returns true if the goal became true and false again, and was false most of the time. */
    boolean flaps() {
        return relapsed && heldNanos < BRIEF_SHARE * (heldNanos + brokenNanos);
    }
}
