package dev.heddle.harness.world.delivery;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Action;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Asynchronous time: any pending event can happen next, and the schedule lists each step. */
final class AsynchronousTime extends TimeModel {
    private final Network network;
    private final List<Pending> ready;
    private final Timers timers;

    AsynchronousTime(Network network, List<Pending> ready, Timers timers) {
        this.network = network;
        this.ready = ready;
        this.timers = timers;
    }

    @Override
    public int choices() {
        return network.messageCount() + timers.size() + ready.size();
    }

    @Override
    public Pending choice(int i) {
        int timer = i - network.messageCount();
        int task = timer - timers.size();
        if (timer < 0) {
            return network.message(i);
        }
        return task < 0 ? timers.get(timer) : ready.get(task);
    }

    @Override
    public boolean allows(Pending pending) {
        return true;
    }

    @Override
    public @Nullable Action dueBefore(Event event) {
        return null;
    }

    @Override
    public boolean isLate(Event event) {
        return false;
    }

    @Override
    public @Nullable Action oldest() {
        Message message = network.oldest();
        if (ready.isEmpty()) {
            return message;
        }
        Pending firstReady = ready.get(0);
        return message != null && message.serial < firstReady.serial ? message : firstReady;
    }

    @Override
    public @Nullable Timer dueFirst() {
        return timers.earliest();
    }

    @Override
    boolean runsOnArrival(Pending pending) {
        return true;
    }

    @Override
    public boolean hasWorkSoon() {
        return !ready.isEmpty() || network.activeCount() + timers.size() > 0;
    }

    @Override
    public Action between(long from, long end, Action action) {
        return action;
    }
}
