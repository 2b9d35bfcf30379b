package dev.heddle.harness.world.delivery;

import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.disk.ProcessEnded;
import org.jspecify.annotations.Nullable;

/**
 * The component that runs messages, timers and tasks on their nodes.
 *
 * <p>A message from another node, or a timer, goes through two stages. First it arrives: the adapter puts it into a
 * mailbox. Later, when it is {@linkplain Port#ready ready} and its turn comes, the actor handles it. The two stages
 * form one step if nothing could happen between them. A message within a node, or a task, has only the second stage.
 */
public final class Deliveries {
    private final PendingEvents pendingEvents;
    private final StepContext context;
    private final History history;
    private final FailureTracker failures;

    public Deliveries(PendingEvents pendingEvents, StepContext context, History history, FailureTracker failures) {
        this.pendingEvents = pendingEvents;
        this.context = context;
        this.history = history;
        this.failures = failures;
    }

    /** Performs the next stage of a pending message, timer or task, and the stage after it if possible. */
    public void deliver(Pending pending) {
        if (pending.isQueued()) {
            advanceTo(pending);
            takeTurn(pending);
            return;
        }
        long step = history.steps();
        arrive(pending);
        // Stop if the arrival blocked and other steps ran in the meantime, or if it queued nothing.
        if (step != history.steps() || !pending.isQueued()) {
            return;
        }
        if (pending.turn != null && pendingEvents.time().runsOnArrival(pending)) {
            takeTurn(pending);
        } else {
            history.onlyArrived(pending);
        }
    }

    /** Takes a message from the network, or fires a timer. */
    public void arrive(Pending pending) {
        if (pending instanceof Timer timer) {
            pendingEvents.time().endSlack(timer);
            pendingEvents.timers().fire(timer);
            context.advanceTo(timer.deadlineNanos());
        } else {
            pendingEvents.network().remove((Message) pending);
        }
        if (pending instanceof Packet packet) {
            context.deviations().beforeArrival(packet);
        }
        advanceTo(pending);
        run(pending, null);
    }

    public boolean hasTasksAtOnce() {
        return pendingEvents.nextAtOnce() != null;
    }

    /** Runs the tasks that belong to the current step, unless another thread is about to continue the step. */
    public void runAtOnce() {
        while (pendingEvents.nextAtOnce() != null && !context.threads().isHandingOver()) {
            takeTurn(pendingEvents.nextAtOnce());
        }
    }

    private void takeTurn(Pending pending) {
        Runnable turn = pending.turn;
        pendingEvents.discard(pending);
        run(pending, turn);
    }

    private void count(Pending pending) {
        if (pending.isIdleTurn()) {
            context.countIdleTurn();
        } else {
            context.countDelivery(pending.isInternal());
        }
    }

    private void advanceTo(Pending pending) {
        context.advanceTo(SimulatedTime.dueNanos(pending));
    }

    /**
     * Runs one stage.
     *
     * @param turn the code that handles the message, timer or task, or null to run its arrival
     */
    private void run(Pending pending, @Nullable Runnable turn) {
        if (!pending.delivered && pending.isRecorded()) {
            pending.delivered = true;
            pending.arrivalListener.run();
            count(pending);
            if (pending instanceof Message message) {
                failures.delivers(message);
            }
        }
        if (pending.isServiceExchange()) {
            boolean fails = pending.caller().countCall();
            if (fails) {
                failures.inject();
            }
        }
        if (pending.isRecorded()) {
            context.workFor(pending.request);
        }
        context.begin(pending.receiver(), pending);
        try {
            if (turn == null) {
                pending.perform();
            } else {
                turn.run();
            }
        } catch (ProcessEnded end) {
            // The node crashed in its handler, or the handler would never have returned.
        }
        context.end();
    }
}
