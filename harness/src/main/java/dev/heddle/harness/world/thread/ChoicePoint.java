package dev.heddle.harness.world.thread;

import org.jspecify.annotations.Nullable;

/** A step that is ready, or an operation that running code is about to perform. Compared by identity. */
public final class ChoicePoint {
    private final String thread;
    private final Site site;
    private @Nullable Object target;
    private double priority;

    /**
     * @param thread the name of the sequence that the point belongs to: a thread, an actor or a channel
     * @param target the object that is accessed or receives a message; null if there is none, as for a static field
     */
    public ChoicePoint(String thread, Site site, @Nullable Object target) {
        this.thread = thread;
        this.site = site;
        this.target = target;
    }

    public String thread() {
        return thread;
    }

    public Site site() {
        return site;
    }

    /** Returns the priority that a scheduler has assigned, or 0. */
    public double priority() {
        return priority;
    }

    public void priority(double assigned) {
        priority = assigned;
    }

    /** Lets the target be garbage collected, as in a replay. The point must not be scheduled again. */
    public void forgetTarget() {
        target = null;
    }

    /** Returns true if two accesses to a variable have the same thread and object, and both read or both write. */
    public boolean repeats(ChoicePoint other) {
        return target == other.target && site.writes() == other.site.writes() && thread.equals(other.thread);
    }

    /** Returns true if the order of two points can matter: they access the same variable, and one of them writes. */
    public boolean racesWith(ChoicePoint other) {
        return target == other.target && (site.writes() || other.site.writes())
                && (site.variable().equals(other.site.variable()) || site.variable().equals(Site.ANY_FIELD)
                        || other.site.variable().equals(Site.ANY_FIELD));
    }
}
