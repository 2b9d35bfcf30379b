package dev.heddle.harness.search.trial;

/**
 * The conditions under which a trial can share an execution with others.
 *
 * @param tier the trial begins only once no trial of a lower tier is waiting
 * @param disturbsNodes true if it may restart a node, and so erase the damage that earlier trials have done
 */
public record Sharing(Position position, int tier, boolean disturbsNodes) {
    public static final Sharing NEVER = new Sharing(Position.ALONE, 0, false);

    /** The places that a trial can have in its execution. */
    public enum Position {
        ANYWHERE,
        /** It needs a fresh start, but others can follow it. */
        FIRST,
        ALONE
    }
}
