package dev.heddle.akka.process;

import dev.heddle.akka.actor.Activity;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.NamedTask;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.system.cluster.InboundPath;
import java.util.ArrayList;
import java.util.List;

/**
 * The lanes in which Artery deserializes arriving messages in parallel. Messages in different lanes may briefly
 * overtake each other; see {@link LaneChoice}.
 *
 * <p>Only messages to the application's own actors use a lane here. Such a message waits for a later step only if
 * another one was sent after it, or its lane is occupied. Any other message is dispatched after all lanes have been
 * drained, like a death watch notification in Artery.
 *
 * <p>A deserializer is application code, so it may wait or be preempted. It then holds up its own lane and the messages
 * without a lane, except for those of the control stream.
 */
final class InboundLanes {
    private final SimulatedProcess process;
    private final Port port;
    /** The messages that have arrived and have not reached their recipients, oldest first. */
    private final List<Incoming> incoming = new ArrayList<>();
    /** The most recently sent message that uses a lane. */
    private Message latest;

    private enum DispatchState {
        AWAITS_STEP, DUE, DISPATCHING
    }

    private static final class Incoming {
        final InboundPath path;
        final Message message;
        final Runnable dispatch;
        DispatchState state = DispatchState.AWAITS_STEP;

        Incoming(InboundPath path, Message message, Runnable dispatch) {
            this.path = path;
            this.message = message;
            this.dispatch = dispatch;
        }
    }

    InboundLanes(SimulatedProcess process) {
        this.process = process;
        port = process.jvm().port();
    }

    /** Called when another node sends a message that uses a lane. */
    void expect(Message message) {
        latest = message;
    }

    boolean isEmpty() {
        return incoming.isEmpty();
    }

    /** Dispatches an incoming message, now or in a later step. */
    void arrive(InboundPath path, Message message, Runnable dispatch) {
        Endpoint lane = path.lane();
        boolean takesStep = lane != null && (message != latest || isOccupied(lane));
        port.queue(message);
        incoming.add(new Incoming(path, message, dispatch));
        if (takesStep) {
            port.ready(new NamedTask(lane, "inbound-lane", true), () -> advance(lane));
        } else if (lane != null) {
            advance(lane);
        } else {
            incoming.stream().filter(one -> one.state == DispatchState.AWAITS_STEP)
                    .forEach(one -> one.state = DispatchState.DUE);
            dispatchDue();
        }
    }

    private boolean isOccupied(Endpoint lane) {
        return incoming.stream().anyMatch(one -> one.path.lane() == lane);
    }

    /** Lets the next message of a lane pass. There is none if the lanes have been drained in the meantime. */
    private void advance(Endpoint lane) {
        incoming.stream().filter(one -> one.path.lane() == lane && one.state == DispatchState.AWAITS_STEP).findFirst()
                .ifPresent(one -> one.state = DispatchState.DUE);
        dispatchDue();
    }

    private void dispatchDue() {
        for (Incoming next = nextDue(); next != null && process.isAlive(); next = nextDue()) {
            next.state = DispatchState.DISPATCHING;
            port.discard(next.message);
            process.run(next.message.to(), Activity.passingOn(next.message, next.dispatch));
            incoming.remove(next);
        }
    }

    /** Returns the oldest message that is due and need not wait for an earlier one, or null. */
    private Incoming nextDue() {
        for (Incoming candidate : incoming) {
            if (candidate.state == DispatchState.DUE && !isHeldUp(candidate)) {
                return candidate;
            }
        }
        return null;
    }

    private boolean isHeldUp(Incoming candidate) {
        return incoming.stream().takeWhile(earlier -> earlier != candidate)
                .anyMatch(earlier -> candidate.path.follows(earlier.path));
    }
}
