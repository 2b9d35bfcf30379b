package dev.heddle.harness.world.delivery;

import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.StepId;
import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.StableText;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.thread.ChoicePoint;
import dev.heddle.harness.world.thread.Site;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A message, timer or task waiting to be delivered to an actor.
 *
 * <p>Schedules identify it by its actors, text and occurrence, so the text must not depend on hashes, uids or times.
 */
public abstract sealed class Pending implements Action permits Message, Timer, Task {
    /** The maximum length of the text. Longer strings are truncated and suffixed with their length and hash. */
    static final int MAX_TEXT = 100_000;

    private final Endpoint receiver;
    /** The counter that assigns the occurrence number, or null before {@link #join}. */
    private @Nullable OccurrenceCounter counter;
    private @Nullable String text;
    /** The previous message, timer or task of the same counter, or null. */
    @Nullable
    Pending previous;
    /** The 1-based occurrence, or 0 if not yet assigned. */
    int occurrence;
    /** The position in the execution's creation order. */
    long serial;
    /** The arrival time in nanoseconds. Used only in simulated time. */
    long dueNanos;
    /** The message, timer or task whose code created this one, or null. */
    @Nullable
    Pending cause;
    /** The request that the creating code worked for. */
    ClientRequest request = ClientRequest.NONE;
    /** The code that runs just before this event is first delivered. */
    Runnable arrivalListener = () -> {};
    /** The incarnation of the receiver's node in which this event is queued, or 0 if it is not queued. */
    int queuedIn;
    /** The code that handles this event, or null unless the event is {@linkplain Port#ready ready}. */
    @Nullable
    Runnable turn;
    /** True once this event has been counted as a delivery. */
    boolean delivered;

    /** The name of this event in the default schedule, or null. */
    @Nullable
    StepId id;

    /** True once this event has become runnable under the default schedule. */
    boolean wasReady;

    /** The time at which this event would be due without its postponement. Used only in the default schedule. */
    long usualNanos;

    /** The shortest wait of an event that is {@linkplain #isLeftover left over}, or 0. */
    int leftoverMicros;

    /** The time for which actors and tasks have kept each other busy up to this event, without any waiting. */
    long busyMicros;

    private @Nullable ChoicePoint choicePoint;

    Pending(Endpoint receiver) {
        this.receiver = receiver;
    }

    /** Returns the actor or thread that this message, timer or task is delivered to. */
    public final Endpoint receiver() {
        return receiver;
    }

    /** Returns true while this message, timer or task waits inside its node: in a mailbox, or for a thread. */
    public final boolean isQueued() {
        return queuedIn != 0 && queuedIn == receiver.requireNode().incarnation() && receiver.requireNode().up();
    }

    /** Returns true if the code that handled {@code other} created this event, directly or through other events. */
    public final boolean isCausedBy(Pending other) {
        Pending earlier = cause;
        while (earlier != null && earlier != other) {
            earlier = earlier.cause;
        }
        return earlier != null;
    }

    /**
     * Returns true for library bookkeeping, which is left out of explanations and counts as only a fraction
     * of a delivery.
     */
    public boolean isInternal() {
        return false;
    }

    /** Returns true for the wake-up of a thread that keeps finding nothing to do. It hardly counts as a delivery. */
    public boolean isIdleTurn() {
        return false;
    }

    /** Returns true for a library's inter-node protocol message, such as a heartbeat. */
    public boolean isProtocol() {
        return false;
    }

    /** Returns true for a request or a reply between a node and a simulated service, which may fail. */
    public boolean isServiceExchange() {
        return false;
    }

    /** Returns the service that delays this exchange while it is {@linkplain SlowPeers slow}: one leg of each call. */
    public Optional<String> delayingPeer() {
        return Optional.empty();
    }

    /** Returns the client's node if this is an exchange with a service, and otherwise the receiver's node. */
    public Node caller() {
        return receiver.requireNode();
    }

    /** Adds code that runs just before this event is first delivered. */
    public final void onArrival(Runnable listener) {
        Runnable earlier = arrivalListener;
        arrivalListener = () -> {
            earlier.run();
            listener.run();
        };
    }

    /** Returns the client's request that caused this event, which may be {@link ClientRequest#NONE}. */
    public final ClientRequest request() {
        return request;
    }

    /** Returns the position among all messages, timers and tasks created in the execution. */
    public final long serial() {
        return serial;
    }

    /** Records that the step of another event has created this one. */
    public final void continues(Pending cause) {
        busyMicros = cause.busyMicros;
    }

    /** Returns true if a deviation has made this event due later than the default schedule would. */
    public final boolean isPostponed() {
        return dueNanos > usualNanos;
    }

    /** Returns the time that has passed since this event was due in the default schedule, or 0. */
    public final long overdueNanos(long nowNanos) {
        return Math.max(0, nowNanos - usualNanos);
    }

    /** Returns the time that a real machine needs for this step, if it is known to be long; otherwise 0. */
    protected int workMicros() {
        return 0;
    }

    /** Returns true if this event was created by work that an earlier test left behind. */
    public final boolean isLeftover() {
        return leftoverMicros > 0;
    }

    /** Marks this event as {@linkplain #isLeftover left over}. Once ready, it waits for at least the given time. */
    public final void markLeftover(int waitMicros) {
        leftoverMicros = waitMicros;
    }

    /**
     * Delivers this message, timer or task to its node on the calling thread: runs its code, or
     * {@linkplain Port#queue queues} it in a mailbox.
     */
    protected abstract void perform();

    /** Renders the contents as text. Called at most once. */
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

    /** Returns true if the given event text, in which secrets are masked, matches these contents. */
    public final boolean hasText(String masked) {
        return Secrets.matches(masked, text());
    }

    private String described() {
        try {
            return describe();
        } catch (Throwable e) {
            StableText.passOn(e);
            return getClass().getSimpleName() + "{formatting threw " + e.getClass().getName() + "}";
        }
    }

    /**
     * Returns the kind, such as a message's class name. There are only a few kinds, and they do not depend on the
     * contents. Defaults to the start of the text.
     */
    public String kind() {
        String whole = text();
        int end = 0;
        while (end < whole.length() && Character.isLetter(whole.charAt(end))) {
            end++;
        }
        return whole.substring(0, end);
    }

    /** Returns the label for the {@link StepId}. Unlike {@link #kind}, it never runs application code. */
    public String label() {
        return this instanceof Timer ? "timer" : "message";
    }

    /**
     * Returns the name of this event in the {@linkplain Deviations default schedule}, or null in other scheduling
     * modes.
     */
    public final @Nullable StepId id() {
        return id;
    }

    /** Returns this event as a scheduler sees it. */
    public final ChoicePoint choicePoint() {
        if (choicePoint == null) {
            choicePoint = new ChoicePoint(sequence(), Site.STEP, this instanceof Task ? this : receiver);
        }
        return choicePoint;
    }

    /** Associates this event with the operation at which its thread was preempted. */
    public final void resumes(ChoicePoint operation) {
        choicePoint = operation;
    }

    /** Returns the name of the channel or actor that orders this event. Each future is a sequence of its own. */
    public final String sequence() {
        if (this instanceof Message message && message.channel() != null) {
            return message.from().name() + " " + receiver.name();
        }
        return this instanceof Task && label().equals(Task.FUTURE) && id != null
                ? receiver.name() + " future " + id.occurrence()
                : receiver.name();
    }

    /** Returns true if this message, timer or task is part of the execution's history. */
    final boolean isRecorded() {
        return counter != null;
    }

    /** Adds this message, timer or task to the counter that assigns its occurrence number. */
    final void join(OccurrenceCounter own) {
        if (counter != null) {
            throw new IllegalStateException(
                    "a message, timer or task can be added only once; create a new one instead of reusing '"
                            + text() + "'");
        }
        counter = own;
        previous = own.follow(this);
    }

    /** Unlinks this event from earlier and later ones, so that each can be garbage collected once it has happened. */
    final void forgetHistory() {
        cause = null;
        previous = null;
        if (counter != null) {
            counter.follow(null);
        }
    }

    /** Returns the 1-based position among the counter's events with the same text, in creation order. */
    public final int occurrence() {
        if (occurrence == 0) {
            Objects.requireNonNull(counter, "the event was never added").number(this);
        }
        return occurrence;
    }
}
