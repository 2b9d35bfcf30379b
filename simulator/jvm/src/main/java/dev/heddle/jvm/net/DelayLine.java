package dev.heddle.jvm.net;

import dev.heddle.harness.schedule.event.TimerKind;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.delivery.EnvironmentTimer;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Timer;
import java.util.ArrayDeque;
import java.util.Deque;

/** The deliveries that an impairment delays in one direction of a connection, and those queued behind them. */
final class DelayLine {
    private record Held(long dueNanos, Runnable arrives) {}

    private final Port port;
    private final Node receiver;
    private final Deque<Held> held = new ArrayDeque<>();
    private Timer timer;

    DelayLine(Port port, Node receiver) {
        this.port = port;
        this.receiver = receiver;
    }

    /** Schedules a delivery after a delay, but not before those that were added earlier. */
    void add(long delayNanos, Runnable arrives) {
        held.add(new Held(port.nowNanos() + delayNanos, arrives));
        // The timer is lost if the receiver crashes.
        if (timer == null || !timer.armed()) {
            release();
        }
    }

    private void release() {
        while (!held.isEmpty() && held.element().dueNanos <= port.nowNanos()) {
            held.remove().arrives.run();
        }
        if (!held.isEmpty()) {
            timer = new EnvironmentTimer(receiver, TimerKind.TCP_BYTES.label(), held.element().dueNanos, this::release);
            port.arm(timer);
        }
    }

    /** Delivers all delayed segments in the receiver's next step. */
    void hurry() {
        if (timer != null && port.cancel(timer)) {
            timer = new EnvironmentTimer(receiver, TimerKind.TCP_BYTES.label(), port.nowNanos(), () -> {
                while (!held.isEmpty()) {
                    held.remove().arrives.run();
                }
            });
            port.arm(timer);
        }
    }
}
