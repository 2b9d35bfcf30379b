package dev.heddle.akka;

import akka.actor.ActorRef;
import akka.actor.Cancellable;
import akka.actor.Scheduler;
import dev.heddle.harness.world.Endpoint;
import java.io.Closeable;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import scala.Function0;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;
import scala.runtime.BoxedUnit;

/**
 * The scheduler of an actor system under test. It has no thread: a node's timers become events of the engine. Akka's
 * own timers fire only in a cluster, where they belong to the node.
 *
 * <p>Default methods that would wrap a message or a function are overridden, so that timers are named after their
 * contents.
 */
final class VirtualScheduler implements Scheduler, Closeable {
    private static final double MAX_FREQUENCY = 1000;
    /** The longest delay that Akka's own scheduler accepts, with its default tick of 10 ms. */
    private static final long MAX_DELAY_SECONDS = Integer.MAX_VALUE / 100;

    private final SystemController controller;
    /** Creates the name of the next timer if a typed actor arms it, or null. Only schedules and traces need names. */
    private Supplier<String> nextName;
    private long delayNanos;
    private boolean closed;

    VirtualScheduler(SystemController controller) {
        this.controller = controller;
    }

    /** Delays all timers that are armed from now on, as if the running start-up code took this time. */
    void delayTimers(long nanos) {
        delayNanos = nanos;
    }

    /** Sets the key that becomes the name of the next timer. */
    void nextName(Object key) {
        nextName = name(controller.texts().state(key));
    }

    private Supplier<String> name(Object state) {
        return () -> controller.texts().text(state);
    }

    private Cancellable once(long delayNanos, TimerJob job) {
        Endpoint owner = ownerOfNext();
        if (owner == null) {
            return Cancellable.alreadyCancelled();
        }
        AkkaTimer timer = new AkkaTimer(controller, owner, deadline(delayNanos), job, null);
        controller.port().arm(timer);
        return timer;
    }

    private Cancellable repeat(long delayNanos, long periodNanos, boolean fixedRate, TimerJob job) {
        if (periodNanos <= 0) {
            throw new IllegalArgumentException("the period of a timer must be positive, was " + periodNanos + " ns");
        }
        Endpoint owner = ownerOfNext();
        if (owner == null) {
            return Cancellable.alreadyCancelled();
        }
        PeriodicTimer timer = new PeriodicTimer(controller, job, periodNanos, fixedRate);
        timer.arm(owner, deadline(delayNanos));
        return timer;
    }

    private Endpoint ownerOfNext() {
        if (closed) {
            throw new IllegalStateException("the scheduler was shut down");
        }
        if (controller.isForeign()) {
            controller.foreign().caught("armed a timer");
            return null;
        }
        return controller.owner();
    }

    private long deadline(long nanos) {
        long seconds = TimeUnit.NANOSECONDS.toSeconds(nanos);
        if (seconds > MAX_DELAY_SECONDS) {
            throw new IllegalArgumentException("Task scheduled with [" + seconds + "] seconds delay, which is too far"
                    + " in future, maximum delay is [" + (MAX_DELAY_SECONDS - 1) + "] seconds");
        }
        return controller.port().nowNanos() + delayNanos + Math.max(0, nanos);
    }

    private TimerJob send(ActorRef receiver, Object message, ActorRef sender) {
        return new TimerJob.Send(receiver, message, sender, controller.texts());
    }

    private TimerJob run(Runnable body) {
        Object content = Texts.content(body);
        if (nextName == null && !(content instanceof Runnable || content instanceof Function0)) {
            nextName = name(controller.texts().timerName(content));
        }
        return run(body, content.getClass());
    }

    private TimerJob run(Function0<BoxedUnit> body) {
        return run(body::apply, body.getClass());
    }

    private TimerJob run(Runnable body, Class<?> type) {
        Supplier<String> name = nextName;
        nextName = null;
        return name == null
                ? new TimerJob.Run(body, () -> controller.texts().timer(type), !Texts.endsAsk(type))
                : new TimerJob.Run(body, name, false);
    }

    @Override
    public Cancellable scheduleOnce(FiniteDuration delay, Runnable body, ExecutionContext executor) {
        if (body instanceof Scheduler.TaskRunOnClose) {
            // Skip this task: it stops a dispatcher's threads, and controlled dispatchers have no threads.
            return Cancellable.alreadyCancelled();
        }
        return once(delay.toNanos(), run(body));
    }

    @Override
    public Cancellable scheduleOnce(Duration delay, Runnable body, ExecutionContext executor) {
        return once(delay.toNanos(), run(body));
    }

    @Override
    public Cancellable scheduleOnce(FiniteDuration delay, Function0<BoxedUnit> body, ExecutionContext executor) {
        return once(delay.toNanos(), run(body));
    }

    @Override
    public Cancellable scheduleOnce(
            FiniteDuration delay, ActorRef receiver, Object message, ExecutionContext executor, ActorRef sender) {
        return once(delay.toNanos(), send(receiver, message, sender));
    }

    @Override
    public Cancellable scheduleOnce(
            Duration delay, ActorRef receiver, Object message, ExecutionContext executor, ActorRef sender) {
        return once(delay.toNanos(), send(receiver, message, sender));
    }

    @Override
    public Cancellable scheduleWithFixedDelay(
            FiniteDuration initial, FiniteDuration delay, Runnable body, ExecutionContext executor) {
        return repeat(initial.toNanos(), delay.toNanos(), false, run(body));
    }

    @Override
    public Cancellable scheduleWithFixedDelay(
            FiniteDuration initial, FiniteDuration delay, ActorRef receiver, Object message,
            ExecutionContext executor, ActorRef sender) {
        return repeat(initial.toNanos(), delay.toNanos(), false, send(receiver, message, sender));
    }

    @Override
    public Cancellable scheduleWithFixedDelay(
            Duration initial, Duration delay, ActorRef receiver, Object message,
            ExecutionContext executor, ActorRef sender) {
        return repeat(initial.toNanos(), delay.toNanos(), false, send(receiver, message, sender));
    }

    @Override
    public Cancellable scheduleAtFixedRate(
            FiniteDuration initial, FiniteDuration interval, ActorRef receiver, Object message,
            ExecutionContext executor, ActorRef sender) {
        return repeat(initial.toNanos(), interval.toNanos(), true, send(receiver, message, sender));
    }

    @Override
    public Cancellable scheduleAtFixedRate(
            Duration initial, Duration interval, ActorRef receiver, Object message,
            ExecutionContext executor, ActorRef sender) {
        return repeat(initial.toNanos(), interval.toNanos(), true, send(receiver, message, sender));
    }

    @Override
    @Deprecated
    public Cancellable schedule(
            FiniteDuration initial, FiniteDuration interval, Runnable body, ExecutionContext executor) {
        return repeat(initial.toNanos(), interval.toNanos(), true, run(body));
    }

    @Override
    @Deprecated
    public Cancellable schedule(
            FiniteDuration initial, FiniteDuration interval, Function0<BoxedUnit> body, ExecutionContext executor) {
        return repeat(initial.toNanos(), interval.toNanos(), true, run(body));
    }

    @Override
    @Deprecated
    public Cancellable schedule(
            FiniteDuration initial, FiniteDuration interval, ActorRef receiver, Object message,
            ExecutionContext executor, ActorRef sender) {
        return repeat(initial.toNanos(), interval.toNanos(), true, send(receiver, message, sender));
    }

    @Override
    @Deprecated
    public Cancellable schedule(
            Duration initial, Duration interval, ActorRef receiver, Object message,
            ExecutionContext executor, ActorRef sender) {
        return repeat(initial.toNanos(), interval.toNanos(), true, send(receiver, message, sender));
    }

    @Override
    public double maxFrequency() {
        return MAX_FREQUENCY;
    }

    @Override
    public void close() {
        closed = true;
    }
}
