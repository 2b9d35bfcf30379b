package dev.heddle.harness.world;

import dev.heddle.harness.schedule.StableText;

/**
 * A message, timer or task that waits to be delivered to an actor.
 *
 * <p>Schedules identify it by its actors, text and occurrence, so the text must not depend on hashes, uids or times.
 */
public abstract sealed class Pending implements Action permits Message, Timer, Task {
    /** The maximum length of a text. Longer ones are cut and end in their length and hash. */
    static final int MAX_TEXT = 100_000;

    private final Endpoint receiver;
    /** The counter that assigns the occurrence, or null before {@link #join}. */
    private OccurrenceCounter counter;
    private String text;
    /** The previous message, timer or task of the same counter, or null. */
    Pending previous;
    /** The 1-based occurrence, or 0 if not yet assigned. */
    int occurrence;
    /** The position among everything created in the execution. */
    long serial;
    /** The time at which it arrives, in nanoseconds; only in simulated time. */
    long dueNanos;

    Pending(Endpoint receiver) {
        this.receiver = receiver;
    }

    final Endpoint receiver() {
        return receiver;
    }

    /** Returns the position among all messages, timers and tasks created in the execution. */
    public final long serial() {
        return serial;
    }

    /** Runs the receiver's handler on the calling thread. */
    protected abstract void perform();

    /** Returns the text of the contents. Called at most once. */
    protected abstract String describe();

    /** Returns the text that identifies the contents. */
    public final String text() {
        if (text == null) {
            String described = described();
            text = described.length() <= MAX_TEXT
                    ? described
                    : described.substring(0, MAX_TEXT) + "…{length=" + described.length() + " hash="
                            + Integer.toHexString(described.hashCode()) + "}";
        }
        return text;
    }

    private String described() {
        try {
            return describe();
        } catch (Throwable e) {
            StableText.passOn(e);
            return getClass().getSimpleName() + "{its text threw " + e.getClass().getName() + "}";
        }
    }

    /**
     * Returns the kind, such as the name of a message's class: one of a few words that do not depend on the contents.
     * By default the beginning of the text.
     */
    public String kind() {
        String whole = text();
        int end = 0;
        while (end < whole.length() && Character.isLetter(whole.charAt(end))) {
            end++;
        }
        return whole.substring(0, end);
    }

    /** Adds this message, timer or task to the counter that assigns its occurrence. */
    final void join(OccurrenceCounter own) {
        if (counter != null) {
            throw new IllegalStateException(
                    "a message, timer or task can be added only once; create a new one instead of reusing '"
                            + text() + "'");
        }
        counter = own;
        previous = own.follow(this);
    }

    /** Returns the 1-based occurrence of this text in its counter, in creation order. */
    public final int occurrence() {
        if (occurrence == 0) {
            counter.number(this);
        }
        return occurrence;
    }
}
