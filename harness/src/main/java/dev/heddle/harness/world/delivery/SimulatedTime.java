package dev.heddle.harness.world.delivery;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.Intervention;
import dev.heddle.harness.schedule.event.TaskKind;
import dev.heddle.harness.support.random.Mix64;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Simulated time: every message and task has a latency, every timer fires when it is due, and the earliest of them
 * happens next. {@link RandomLatencies} chooses the latencies.
 */
public final class SimulatedTime extends TimeModel {
    private static final int NANOS_PER_MICRO = 1000;
    private static final long LARGEST_UNIT = 10_000_000_000L;
    /** The longest ordinary stall. If a node is busy for longer, its waits shrink, so that they do not add up. */
    public static final long STALL_NANOS = 10_000_000;

    private final RandomLatencies latencies;
    private final StepContext context;
    private final Network network;
    private final List<Pending> ready;
    private final Timers timers;
    /** True while {@link #next} and {@link #nextNanos} are up to date. */
    private boolean known;
    private @Nullable Pending next;
    private long nextNanos;

    /** The result of {@link #firstTimer()}. Must be recomputed if null or no longer armed. */
    private @Nullable Timer firstTimer;

    SimulatedTime(RandomLatencies latencies, StepContext context, Network network, List<Pending> ready, Timers timers) {
        this.latencies = latencies;
        this.context = context;
        this.network = network;
        this.ready = ready;
        this.timers = timers;
    }

    @Override
    void reset(long seed) {
        latencies.reset(seed);
        firstTimer = null;
        known = false;
    }

    /** Returns the message, timer or task that happens next, or null if nothing is pending. */
    public @Nullable Pending next() {
        findNext();
        return next;
    }

    /** Returns the time of the next event, in nanoseconds, or {@link Long#MAX_VALUE} if nothing is pending. */
    public long nextNanos() {
        findNext();
        return nextNanos;
    }

    @Override
    public int choices() {
        return next() == null ? 0 : 1;
    }

    @Override
    public Pending choice(int i) {
        return Objects.requireNonNull(next(), "there is no choice");
    }

    @Override
    public boolean allows(Pending pending) {
        return pending == next();
    }

    @Override
    public @Nullable Action dueBefore(Event event) {
        return nextNanos() <= StepContext.EPOCH_NANOS + event.atNanos() ? next() : null;
    }

    @Override
    public boolean isLate(Event event) {
        return StepContext.EPOCH_NANOS + event.atNanos() < context.nowNanos();
    }

    @Override
    public @Nullable Action oldest() {
        return next() instanceof Timer timer && timer.armed() ? null : next();
    }

    @Override
    public @Nullable Timer dueFirst() {
        return (Timer) next();
    }

    @Override
    public @Nullable Action between(long from, long end, Action action) {
        return from < end
                ? new Intervention(roundest(from - StepContext.EPOCH_NANOS, end - StepContext.EPOCH_NANOS), action)
                : null;
    }

    /** Returns the usual length of a preemption: 1, 1/4, 1/16 or 1/64 of the longest stall, by its source location. */
    public static long preemptionNanos(long seed, String location) {
        return STALL_NANOS >> ((Mix64.mix(seed, TaskKind.RESUME_AT.label(location).hashCode()) >>> 62) * 2);
    }

    /** Returns the time with the most trailing zeros in {@code [from, end)}, or {@code from} if the range is empty. */
    public static long roundest(long from, long end) {
        long unit = LARGEST_UNIT;
        while (unit > 1 && (from + unit - 1) / unit * unit >= end) {
            unit /= 10;
        }
        return (from + unit - 1) / unit * unit;
    }

    /**
     * Returns the steps that could run next if the earlier ones were postponed, in the order in which they are due.
     * Excludes the steps for which another step would have to wait longer than {@link #STALL_NANOS}.
     *
     * @param nanos the latest due time to consider
     */
    public List<Pending> enabledBy(long nanos) {
        List<Pending> steps = dueBy(nanos);
        long deadlineNanos = Long.MAX_VALUE;
        int count = 0;
        while (count < steps.size() && Math.max(context.nowNanos(), steps.get(count).dueNanos) < deadlineNanos) {
            deadlineNanos = Math.min(deadlineNanos, steps.get(count).usualNanos + STALL_NANOS);
            count++;
        }
        return steps.subList(0, count);
    }

    /** Returns the steps that are due by the given time, earliest first. */
    public List<Pending> dueBy(long nanos) {
        List<Pending> steps = new ArrayList<>();
        // A test that never matches visits every step that is due.
        isAnyDue(nanos, step -> {
            steps.add(step);
            return false;
        });
        steps.sort(Comparator.<Pending>comparingLong(step -> step.dueNanos).thenComparingLong(Pending::serial));
        return steps;
    }

    /** Postpones a step until just after another, and records that as a {@linkplain Deviations deviation}. */
    public void postpone(Pending step, Pending overtaking) {
        long dueNanos = context.deviations().postponePast(step, Math.max(context.nowNanos(), overtaking.dueNanos));
        if (step instanceof Timer timer && timer.armed()) {
            timers.reschedule(timer, dueNanos);
        }
        step.dueNanos = dueNanos;
        firstTimer = null;
        known = false;
    }

    @Override
    public boolean isSimulated() {
        return true;
    }

    public long nowNanos() {
        return context.nowNanos();
    }

    @Override
    public void advance(Pending step) {
        long earliestNanos = Math.max(context.nowNanos() + NANOS_PER_MICRO, step.receiver().heldUntilNanos);
        step.dueNanos = Math.min(step.dueNanos, earliestNanos);
        known = false;
    }

    /** Adds a delay to the next message from one node to another. */
    public void delayNext(Node from, Node to, long nanos) {
        if (from != to) {
            from.stall(nowNanos(), nowNanos() + nanos);
            to.stall(nowNanos(), nowNanos() + nanos);
        }
        latencies.delayNext(from, to, nanos);
    }

    /** Returns true for the next step, and for a packet that arrives together with it, as part of one long write. */
    public boolean arrivesNext(Pending leg) {
        if (leg == next()) {
            return true;
        }
        return leg instanceof Packet packet && packet.channel() != null && next() instanceof Packet first
                && first.channel() == packet.channel() && dueNanos(packet) <= nextNanos();
    }

    /** Changes the time at which a message or a task is due. Those behind it in its channel or mailbox wait for it. */
    public void reschedule(Pending step, long dueNanos) {
        assert !(step instanceof Timer timer && timer.armed()) : "an armed timer is due at its deadline";
        step.dueNanos = dueNanos;
        known = false;
    }

    /** Deschedules an actor until the given time. */
    public void hold(Endpoint actor, long untilNanos) {
        actor.heldUntilNanos = untilNanos;
        for (Pending pending : ready) {
            if (pending.receiver() == actor) {
                pending.dueNanos = Math.max(pending.dueNanos, untilNanos);
            }
        }
    }

    /** Pauses a node until the given time. Its clocks and its kernel keep running. */
    public void pause(Node node, long untilNanos) {
        node.pausedUntilNanos = Math.max(node.pausedUntilNanos, untilNanos);
        node.wasPaused = true;
        node.stall(nowNanos(), untilNanos);
        firstTimer = null;
    }

    /** Returns true if any node has called a database or service in this execution. */
    public boolean usesServices() {
        return latencies.usesServices();
    }

    /** Delays the next request or reply between a node and a service. Returns it if it is already in flight. */
    public Optional<Pending> slowNextCall(Node node, long nanos) {
        Optional<Pending> inFlight = calls().filter(call -> call.caller() == node).reduce(SimulatedTime::earlier);
        if (inFlight.isPresent()) {
            inFlight.get().dueNanos += nanos;
            node.hitUntil(inFlight.get().dueNanos);
        } else {
            node.slowCallNanos = nanos;
        }
        return inFlight;
    }

    /** Returns the service requests and replies that are in flight. */
    private Stream<Pending> calls() {
        return Stream.concat(ready.stream(), IntStream.range(0, network.activeCount())
                .mapToObj(channel -> network.active(channel).get(0))).filter(Pending::isServiceExchange);
    }

    @Override
    public void stopFaults(List<Node> nodes) {
        for (Node node : nodes) {
            node.pausedUntilNanos = 0;
            node.slowCallNanos = 0;
            node.failingCall(0);
            node.fullUntilNanos(0);
            node.host().repairDns();
        }
        network.impairments().stopFaults();
        network.slowPeers().stopFaults();
        network.dueBy(context.nowNanos() + latencies.longestNanos());
        for (Pending pending : ready) {
            pending.dueNanos = Math.min(pending.dueNanos, context.nowNanos() + RandomLatencies.LONGEST_TURN_NANOS);
        }
        latencies.stopFaults();
        firstTimer = null;
    }

    /** Re-enables message loss and clears the delays of the previous round. */
    public void beginRound(List<Node> nodes) {
        latencies.allowLosses();
        nodes.forEach(node -> node.wasSlow = false);
    }

    @Override
    void stepped() {
        known = false;
    }

    @Override
    boolean send(Message message) {
        if (context.deviations().areEnabled()) {
            message.dueNanos = context.deviations().turnNanos(message, context.nowNanos());
            // The wait in the receiver's mailbox is a separate step.
            message.wasReady = false;
            return true;
        }
        boolean arrivesAtFirstAttempt = latencies.transmit(message);
        // Only a network that keeps the order retransmits.
        return arrivesAtFirstAttempt || network.keepsOrder();
    }

    @Override
    void ready(Pending pending) {
        long due = context.deviations().areEnabled()
                ? context.deviations().turnNanos(pending, context.nowNanos())
                : latencies.turnNanos(pending);
        pending.dueNanos = Math.max(due, pending.receiver().heldUntilNanos);
    }

    /** Returns true if a ready message or timer will run before anything else is due on its node. */
    @Override
    boolean runsOnArrival(Pending pending) {
        if (pending.receiver().heldUntilNanos > context.nowNanos()) {
            return false;
        } else if (context.deviations().areEnabled()) {
            return pending.dueNanos == pending.usualNanos && !isAnyUsuallyDue(pending.dueNanos, pending);
        }
        return !isAnyDue(pending.dueNanos, other -> other != pending
                && other.receiver().node() == pending.receiver().node());
    }

    /** Returns true if something is due within the longest ordinary stall. */
    @Override
    public boolean hasWorkSoon() {
        long nanos = context.nowNanos() + STALL_NANOS;
        return context.deviations().areEnabled() ? isAnyUsuallyDue(nanos, null) : isAnyDue(nanos, other -> true);
    }

    /** Returns the time until the next step would be due without its postponement, up to a limit. */
    public long nanosUntilWork(long limitNanos) {
        long endNanos = context.nowNanos() + limitNanos;
        for (Pending step : dueBy(endNanos + 2 * STALL_NANOS)) {
            endNanos = Math.min(endNanos, step.usualNanos);
        }
        return endNanos - context.nowNanos();
    }

    /**
     * Returns true if any step would be due without its postponement. Postponements are ignored because a search
     * extends them incrementally, whereas a replay knows them in advance.
     */
    private boolean isAnyUsuallyDue(long nanos, @Nullable Pending except) {
        return isAnyDue(nanos + 2 * STALL_NANOS, other -> other != except && other.usualNanos <= nanos);
    }

    private boolean isAnyDue(long nanos, Predicate<Pending> counts) {
        for (int i = 0; i < ready.size(); i++) {
            Pending step = ready.get(i);
            if (step.dueNanos <= nanos && counts.test(step)) {
                return true;
            }
        }
        for (int i = 0; i < network.activeCount(); i++) {
            Message first = network.active(i).get(0);
            if (first.dueNanos <= nanos && counts.test(first)) {
                return true;
            }
        }
        for (Timer timer : timers.byDueTime()) {
            if (timer.dueNanos > nanos) {
                return false;
            }
            if (counts.test(timer)) {
                return true;
            }
        }
        return false;
    }

    /** Sets the time at which a timer fires: at least a microsecond from now, so that time advances. */
    @Override
    void arm(Timer timer) {
        timer.dueNanos = Math.max(timer.deadlineNanos(), context.nowNanos() + NANOS_PER_MICRO);
        if (context.deviations().areEnabled()) {
            timer.dueNanos = context.deviations().firingNanos(timer, context.nowNanos());
        } else if (!timer.isExact()) {
            timer.dueNanos += latencies.latenessNanos(timer);
        }
        timer.dueNanos += timer.slackNanos();
        timers.schedule(timer);
        if (firstTimer != null && firstTimer.armed()) {
            firstTimer = (Timer) earlier(firstTimer, timer);
        }
    }

    @Override
    void endSlack(Timer timer) {
        if (timer.slackNanos() > 0) {
            timers.reschedule(timer, Math.min(timer.dueNanos, nextNanos()));
        }
    }

    @Override
    void shift(Timer timer, long nanos) {
        timer.usualNanos += nanos;
        timers.reschedule(timer, timer.dueNanos + nanos);
        firstTimer = null;
        known = false;
    }

    private void findNext() {
        if (known) {
            return;
        }
        known = true;
        Pending first = null;
        for (int c = 0; c < network.activeCount(); c++) {
            Channel channel = network.active(c);
            for (int i = channel.choices() - 1; i >= 0; i--) {
                first = earlier(first, channel.get(i));
            }
        }
        for (int i = 0; i < ready.size(); i++) {
            first = earlier(first, ready.get(i));
        }
        Pending timer = firstTimer();
        if (timer != null) {
            first = earlier(first, timer);
        }
        next = first;
        nextNanos = first == null ? Long.MAX_VALUE : Math.max(context.nowNanos(), dueNanos(first));
        Timer overdue = first == null ? null : timers.overdueBefore(first, nextNanos);
        if (overdue != null && !overdue.owner().requireNode().isPaused(nextNanos)) {
            next = overdue;
        }
    }

    /** Returns the armed timer that is due first, or null. */
    public @Nullable Pending firstTimer() {
        if (firstTimer == null || !firstTimer.armed()) {
            firstTimer = null;
            // A later timer comes first only if the nodes of the earlier ones are paused.
            for (Timer timer : timers.byDueTime()) {
                firstTimer = (Timer) earlier(firstTimer, timer);
                if (dueNanos(timer) == timer.dueNanos) {
                    break;
                }
            }
        }
        return firstTimer;
    }

    /** Returns the event that is due first; {@code a} may be null. */
    private static Pending earlier(@Nullable Pending a, Pending b) {
        if (a == null) {
            return b;
        }
        long dueA = dueNanos(a);
        if (b.dueNanos > dueA) {
            // A pause can only delay b further, so there is no need to check whether its receiver is paused.
            return a;
        }
        long dueB = dueNanos(b);
        if (dueA != dueB) {
            return dueA < dueB ? a : b;
        }
        return a.serial < b.serial ? a : b;
    }

    /**
     * Returns the due time in nanoseconds, postponed to the end of the receiver's pause. A packet is not postponed,
     * because the kernel of a paused process still completes handshakes and buffers data.
     */
    public static long dueNanos(Pending pending) {
        if (pending instanceof Packet) {
            return pending.dueNanos;
        }
        return Math.max(pending.dueNanos, pending.receiver().requireNode().pausedUntilNanos);
    }
}
