package dev.heddle.akka.timer;

import akka.actor.ActorRef;
import akka.actor.Cancellable;
import akka.actor.Scheduler;
import com.typesafe.config.Config;
import dev.heddle.akka.actor.Activity;
import dev.heddle.akka.actor.ActorHost;
import dev.heddle.akka.text.Texts;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.schedule.Replacement;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.jvm.thread.SimulatedThread;
import java.io.Closeable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import scala.Function0;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;
import scala.runtime.BoxedUnit;

/**
 * The scheduler of an actor system under test. It has no thread: a node's timers become engine events.
 *
 * <p>Default methods that would wrap a message or a function are overridden, so that timers are named after their
 * contents.
 */
public final class VirtualScheduler implements Scheduler, Closeable {
    /** The shortest delay with which a one-shot timer counts as a resource that can leak. */
    private static final long LEAKING_DELAY_NANOS = TimeUnit.MINUTES.toNanos(10);
    private static final Remark USED = Remark.ofUsed(Replacement.SCHEDULER);

    private final ActorHost host;
    private final Port port;
    private final long tickNanos;
    /** The time from which ticks are counted. */
    private final long startNanos;
    /** True if the system's threads keep a process alive. Those of a test or a shared system end with the execution. */
    private final boolean decidesExit;
    private final List<Runnable> onClose = new ArrayList<>();
    private boolean closed;

    /** The times from which a periodic timer may count its periods. */
    private enum Pacing {
        /** All periods count from the first deadline. */
        FIXED_RATE,
        /** Each period counts from the last firing. */
        FIXED_DELAY
    }

    private VirtualScheduler(ActorHost host, long tickNanos) {
        this.host = host;
        this.tickNanos = tickNanos;
        port = host.jvm().port();
        // A shared actor system is reused by many executions, so its ticks count from the start of each execution.
        Endpoint owner = SimulatedThread.currentOwner();
        startNanos = owner == null ? World.EPOCH_NANOS : owner.node().clock().monotonicNanos(port.nowNanos());
        decidesExit = owner != null && !host.runsTests();
    }

    /**
     * Returns the scheduler for a new actor system, or null if the system is not under test, configures a custom
     * scheduler, or must run the real one.
     */
    public static Scheduler of(Config config) {
        ActorHost host = ActorHost.current();
        if (host == null || !host.jvm().port().replaces(Replacement.SCHEDULER)) {
            return null;
        }
        Config settings = config.getConfig("akka").getConfig("scheduler");
        return settings.getString("implementation").endsWith("RevolverScheduler")
                ? new VirtualScheduler(host, settings.getDuration("tick-duration").toNanos())
                : null;
    }

    /** Sets the key that becomes the name of the next timer. */
    public static void nextKey(Object key) {
        if (ActorHost.current() != null) {
            Activity.current().timerKey(ActorHost.current().texts().state(key));
        }
    }

    private Cancellable once(long delayNanos, TimerJob job, ExecutionContext executor) {
        AkkaTimer.Plan plan = plan(job, executor);
        if (plan == null) {
            return Cancellable.alreadyCancelled();
        }
        AkkaTimer timer = new AkkaTimer(plan, SimulatedThread.currentOwner(), deadline(plan, delayNanos), null);
        timer.origin = port.log().notes().site();
        port.arm(timer);
        if (delayNanos >= LEAKING_DELAY_NANOS) {
            plan.process().track("timers", timer::armed);
        }
        return timer;
    }

    /** Arms a periodic timer. */
    private Cancellable repeat(
            long delayNanos, long periodNanos, Pacing pacing, TimerJob job, ExecutionContext executor) {
        if (periodNanos <= 0) {
            throw new IllegalArgumentException("the timer period must be positive, was " + periodNanos + " ns");
        }
        AkkaTimer.Plan plan = plan(job, executor);
        if (plan == null) {
            return Cancellable.alreadyCancelled();
        }
        long first = deadline(plan, delayNanos);
        long due = nowNanos(plan) + Math.max(0, delayNanos);
        PeriodicTimer timer = new PeriodicTimer(plan, firings -> {
            if (firings == 0) {
                return first;
            }
            return pacing == Pacing.FIXED_RATE ? tickAfter(due + firings * periodNanos) : deadline(plan, periodNanos);
        });
        timer.arm(SimulatedThread.currentOwner(), 0);
        plan.process().track("periodic timers", timer::isRunning);
        return timer;
    }

    /** Returns the plan for a timer, or null if the timer belongs to no node. Such a timer never fires. */
    private AkkaTimer.Plan plan(TimerJob job, ExecutionContext executor) {
        if (closed) {
            throw new IllegalStateException("the scheduler was shut down");
        }
        Endpoint owner = SimulatedThread.currentOwner();
        if (owner == null) {
            return null;
        }
        port.remark(USED);
        return new AkkaTimer.Plan(host.process(owner.node()), job, executor, () -> !closed);
    }

    /** Rounds a delay up to whole ticks, as Akka does. */
    private long deadline(AkkaTimer.Plan plan, long nanos) {
        long seconds = TimeUnit.NANOSECONDS.toSeconds(nanos);
        if (nanos / tickNanos > Integer.MAX_VALUE) {
            long mostSeconds = TimeUnit.NANOSECONDS.toSeconds(tickNanos * Integer.MAX_VALUE);
            throw new IllegalArgumentException("Task scheduled with [" + seconds + "] seconds delay, which is too far"
                    + " in future, maximum delay is [" + (mostSeconds - 1) + "] seconds");
        }
        return nanos <= 0 ? nowNanos(plan) : tickAfter(nowNanos(plan) + wholeTicks(nanos));
    }

    private static long nowNanos(AkkaTimer.Plan plan) {
        return plan.process().machine().monotonicNanos();
    }

    private long tickAfter(long nanos) {
        return startNanos + wholeTicks(nanos - startNanos);
    }

    /** Rounds up to whole ticks, except in asynchronous timing, in which a timer may fire at any time. */
    private long wholeTicks(long nanos) {
        return port.isTimeSimulated() ? (nanos + tickNanos - 1) / tickNanos * tickNanos : nanos;
    }

    private TimerJob send(ActorRef receiver, Object message, ActorRef sender) {
        Sending sending = new Sending(receiver, message, sender);
        return new TimerJob(sending, sending, receiver, !Texts.isNumbered(message));
    }

    /** The body and the name of a timer that sends a message. Lambdas are slow to allocate until they are optimized. */
    private final class Sending implements Runnable, Supplier<String> {
        private final ActorRef receiver;
        private final Object message;
        private final ActorRef sender;
        private final Object name;

        Sending(ActorRef receiver, Object message, ActorRef sender) {
            this.receiver = receiver;
            this.message = message;
            this.sender = sender;
            name = host.texts().timerName(message);
        }

        @Override
        public void run() {
            receiver.tell(message, sender);
        }

        @Override
        public String get() {
            return host.texts().text(name);
        }
    }

    private TimerJob run(Runnable body) {
        Object content = Texts.content(body);
        boolean isMessage = !(content instanceof Runnable || content instanceof Function0);
        return run(body, content.getClass(), isMessage ? host.texts().timerName(content) : null);
    }

    private TimerJob run(Function0<BoxedUnit> body) {
        return run(body::apply, body.getClass(), null);
    }

    /**
     * Returns a job that is named after its timer's key, its message or its class.
     *
     * @param message the snapshot of the message that the body sends, or null
     */
    private TimerJob run(Runnable body, Class<?> type, Object message) {
        Object key = Activity.current() == null ? null : Activity.current().timerKey(null);
        Object name = key == null ? message : key;
        return name == null
                ? new TimerJob(body, () -> host.texts().timer(type), null, !Texts.endsAsk(type))
                : new TimerJob(body, () -> host.texts().text(name), null, false);
    }

    @Override
    public Cancellable scheduleOnce(FiniteDuration delay, Runnable body, ExecutionContext executor) {
        if (body instanceof Scheduler.TaskRunOnClose) {
            runOnClose(body);
            return Cancellable.alreadyCancelled();
        }
        return once(delay.toNanos(), run(body), executor);
    }

    /** Keeps a task that stops an idle dispatcher's threads. They matter only when the process is about to exit. */
    private void runOnClose(Runnable task) {
        if (!decidesExit) {
            return;
        }
        if (closed) {
            // Akka then stops the threads at once.
            throw new IllegalStateException("cannot enqueue after timer shutdown");
        }
        onClose.add(task);
    }

    @Override
    public Cancellable scheduleOnce(Duration delay, Runnable body, ExecutionContext executor) {
        return once(delay.toNanos(), run(body), executor);
    }

    @Override
    public Cancellable scheduleOnce(FiniteDuration delay, Function0<BoxedUnit> body, ExecutionContext executor) {
        return once(delay.toNanos(), run(body), executor);
    }

    @Override
    public Cancellable scheduleOnce(
            FiniteDuration delay, ActorRef receiver, Object message, ExecutionContext executor, ActorRef sender) {
        return once(delay.toNanos(), send(receiver, message, sender), executor);
    }

    @Override
    public Cancellable scheduleOnce(
            Duration delay, ActorRef receiver, Object message, ExecutionContext executor, ActorRef sender) {
        return once(delay.toNanos(), send(receiver, message, sender), executor);
    }

    @Override
    public Cancellable scheduleWithFixedDelay(
            FiniteDuration initial, FiniteDuration delay, Runnable body, ExecutionContext executor) {
        return repeat(initial.toNanos(), delay.toNanos(), Pacing.FIXED_DELAY, run(body), executor);
    }

    @Override
    public Cancellable scheduleWithFixedDelay(
            FiniteDuration initial, FiniteDuration delay, ActorRef receiver, Object message,
            ExecutionContext executor, ActorRef sender) {
        return repeat(initial.toNanos(), delay.toNanos(), Pacing.FIXED_DELAY, send(receiver, message, sender),
                executor);
    }

    @Override
    public Cancellable scheduleWithFixedDelay(
            Duration initial, Duration delay, ActorRef receiver, Object message,
            ExecutionContext executor, ActorRef sender) {
        return repeat(initial.toNanos(), delay.toNanos(), Pacing.FIXED_DELAY, send(receiver, message, sender),
                executor);
    }

    @Override
    public Cancellable scheduleAtFixedRate(
            FiniteDuration initial, FiniteDuration interval, ActorRef receiver, Object message,
            ExecutionContext executor, ActorRef sender) {
        return repeat(initial.toNanos(), interval.toNanos(), Pacing.FIXED_RATE, send(receiver, message, sender),
                executor);
    }

    @Override
    public Cancellable scheduleAtFixedRate(
            Duration initial, Duration interval, ActorRef receiver, Object message,
            ExecutionContext executor, ActorRef sender) {
        return repeat(initial.toNanos(), interval.toNanos(), Pacing.FIXED_RATE, send(receiver, message, sender),
                executor);
    }

    @Override
    @Deprecated
    public Cancellable schedule(
            FiniteDuration initial, FiniteDuration interval, Runnable body, ExecutionContext executor) {
        return repeat(initial.toNanos(), interval.toNanos(), Pacing.FIXED_RATE, run(body), executor);
    }

    @Override
    @Deprecated
    public Cancellable schedule(
            FiniteDuration initial, FiniteDuration interval, Function0<BoxedUnit> body, ExecutionContext executor) {
        return repeat(initial.toNanos(), interval.toNanos(), Pacing.FIXED_RATE, run(body), executor);
    }

    @Override
    @Deprecated
    public Cancellable schedule(
            FiniteDuration initial, FiniteDuration interval, ActorRef receiver, Object message,
            ExecutionContext executor, ActorRef sender) {
        return repeat(initial.toNanos(), interval.toNanos(), Pacing.FIXED_RATE, send(receiver, message, sender),
                executor);
    }

    @Override
    @Deprecated
    public Cancellable schedule(
            Duration initial, Duration interval, ActorRef receiver, Object message,
            ExecutionContext executor, ActorRef sender) {
        return repeat(initial.toNanos(), interval.toNanos(), Pacing.FIXED_RATE, send(receiver, message, sender),
                executor);
    }

    @Override
    public double maxFrequency() {
        return (double) TimeUnit.SECONDS.toNanos(1) / tickNanos;
    }

    @Override
    public void close() {
        closed = true;
        onClose.forEach(Runnable::run);
        onClose.clear();
    }
}
