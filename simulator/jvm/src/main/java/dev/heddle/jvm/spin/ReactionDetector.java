package dev.heddle.jvm.spin;

/** The detector of a busy thread that leaves its loop just after a pause, and then waits in a loop again. */
public final class ReactionDetector {
    /** The maximum number of source locations in a busy-wait loop. A larger loop is assumed to do real work. */
    private static final int LONGEST_WAITING_LOOP = 10;
    /** The number of source locations recorded right after a pause, to detect whether the loop reacted to a change. */
    private static final int REACTION = 32;

    /**
     * The source locations that the thread passed before its last pause, just after that pause, and much later. Each is
     * a bit set.
     */
    private long placesBefore;
    private long placesAfter;
    private long placesLater;
    private int passed;

    public void reset() {
        placesAfter = 0;
        placesLater = 0;
    }

    /** @param late true if the last pause was long ago */
    public void recordLocation(int location, boolean late) {
        if (late) {
            placesLater |= 1L << location;
        } else if (passed < REACTION) {
            passed++;
            placesAfter |= 1L << location;
        }
    }

    /** Records a pause, and returns true if the thread has reacted to a change during the previous pause. */
    public boolean recordPause() {
        boolean waitsInLoop = placesLater != 0 && Long.bitCount(placesLater) <= LONGEST_WAITING_LOOP;
        boolean leftLoopAfterPause = (placesAfter & ~(placesBefore | placesLater)) != 0;
        placesBefore = placesLater;
        passed = 0;
        reset();
        return waitsInLoop && leftLoopAfterPause;
    }
}
