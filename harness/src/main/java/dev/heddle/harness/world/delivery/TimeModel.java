package dev.heddle.harness.world.delivery;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Action;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rule that decides when messages arrive, timers fire and tasks run: {@link AsynchronousTime} or {@link
 * SimulatedTime}. Times are nanoseconds on the simulated clock.
 */
public abstract sealed class TimeModel permits AsynchronousTime, SimulatedTime {
    /** Returns the number of messages, timers and tasks that can be delivered next. */
    public abstract int choices();

    /** Returns the i-th of the {@linkplain #choices choices}, in an order that is the same in every run. */
    public abstract Pending choice(int i);

    /** Returns true if the model lets a pending message, timer or task be the next step. */
    public abstract boolean allows(Pending pending);

    /** Returns the step that the model runs before a schedule event, or null if the event is next. */
    public abstract @Nullable Action dueBefore(Event event);

    /** Returns true if the time of a schedule event has passed. */
    public abstract boolean isLate(Event event);

    /**
     * Returns the next step in a fair order, or null if nothing is pending or the next step is to fire an armed timer.
     */
    public abstract @Nullable Action oldest();

    /** Returns the timer that is due first, or null. Called only if there is no {@link #oldest} step. */
    public abstract @Nullable Timer dueFirst();

    /** Returns true if a message or timer that is ready on arrival is handled in the same step. */
    abstract boolean runsOnArrival(Pending pending);

    /** Returns true if something else could run while the running code is preempted. */
    public abstract boolean hasWorkSoon();

    /**
     * Returns the action with a timestamp in the range {@code [from, end)}, or null if the range is empty. Asynchronous
     * time returns the action unchanged, because its schedules have no timestamps.
     */
    public abstract @Nullable Action between(long from, long end, Action action);

    /** Returns true if messages and timers follow simulated time. */
    public boolean isSimulated() {
        return false;
    }

    /** Ends a ready step's wait for a thread, unless its actor is held. */
    public void advance(Pending step) {}

    /** Begins an execution. */
    void reset(long seed) {}

    /** Ends a step. */
    void stepped() {}

    /** Sets the time at which a message arrives. Returns false if the network loses it. */
    boolean send(Message message) {
        return true;
    }

    /** Sets the time at which a timer fires. */
    void arm(Timer timer) {}

    /** Lets the next step's timer fire now, although its {@linkplain Timer#slackNanos slack} may not be used up. */
    void endSlack(Timer timer) {}

    /** Moves the time at which an armed timer fires. */
    void shift(Timer timer, long nanos) {}

    /** Sets the time at which a ready message, timer or task runs. */
    void ready(Pending pending) {}

    /** Ends all pauses, losses and latency spikes. */
    public void stopFaults(List<Node> nodes) {}
}
