package dev.heddle.harness.delivery;

import dev.heddle.harness.event.Action;
import dev.heddle.harness.random.LogUniform;
import dev.heddle.harness.random.Mix64;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Latency;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/**
 * Simulated time: every message and task takes a latency, every timer fires when it is due, and the earliest of them
 * happens next.
 *
 * <p>An ordinary latency is a hash of the seed, the link and the time of sending. So it stays the same if something
 * unrelated is removed from the execution.
 *
 * <p>Within a node, the latency is the wait for a thread. In each execution, each actor's waits have their own order of
 * magnitude, so that one actor can fall far behind another, like a thread of low priority in PCT (Burckhardt et al.,
 * ASPLOS 2010).
 */
public final class SimulatedTime extends TimeModel {
    private static final int NANOS_PER_MICRO = 1000;
    private static final long LARGEST_UNIT = 10_000_000_000L;
    /** The latencies of a database or service, in microseconds; each execution draws a narrower range. */
    private static final Latency TO_SERVICE = new Latency(1, 20_000, 0);
    /** Each execution draws the typical wait of its slowest actor from this range, in microseconds. */
    private static final LogUniform SLOWEST_MICROS = new LogUniform(100, 4_000);
    /** The ratio between the typical waits of the slowest and the fastest actor, as a power of two. */
    private static final int OCTAVES = 9;
    /** The longest ordinary stall. If a node is busy for longer, its waits shrink, so that they do not add up. */
    public static final long STALL_NANOS = 10_000_000;
    private static final int BUSY_SPEED_UP = 500;

    private final Latency between;
    private final int ends;
    private final StepContext context;
    private final Network network;
    private final List<Pending> ready;
    private final Timers timers;
    private final Link[] links;
    private long seed;
    private double slowestMicros;
    private int holds;
    private boolean lossless;
    private boolean usesServices;
    private boolean known;
    private Pending next;
    private long nextNanos;

    /** The result of {@link #firstTimer()}. It is unknown if it is null or no longer armed. */
    private Timer firstTimer;

    /** The latencies from one node, or from all clients, to another node in one execution. */
    private static final class Link {
        long seed;
        double least;
        double range;
        /** The time of the last message, and the number of messages sent at that time. */
        long lastNanos;
        int place;
        /** The additional latency of the next message. */
        long delayNanos;
    }

    SimulatedTime(
            Latency between, int nodes, StepContext context, Network network, List<Pending> ready, Timers timers) {
        this.between = between;
        ends = nodes + 1;
        this.context = context;
        this.network = network;
        this.ready = ready;
        this.timers = timers;
        links = new Link[ends * ends];
    }

    @Override
    void reset(long newSeed) {
        Arrays.fill(links, null);
        seed = newSeed;
        slowestMicros = SLOWEST_MICROS.quantile(unit(Mix64.mix(seed)));
        holds = 0;
        lossless = false;
        usesServices = false;
        firstTimer = null;
        known = false;
    }

    /** Returns the message, timer or task that happens next, or null if nothing is pending. */
    public Pending next() {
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
        return next();
    }

    @Override
    public boolean allows(Pending pending) {
        return pending == next();
    }

    @Override
    public Action dueBefore(Event event) {
        return nextNanos() <= StepContext.EPOCH_NANOS + event.atNanos() ? next() : null;
    }

    @Override
    public boolean isLate(Event event) {
        return StepContext.EPOCH_NANOS + event.atNanos() < context.nowNanos();
    }

    @Override
    public Action oldest() {
        return next() instanceof Timer timer && timer.armed() ? null : next();
    }

    @Override
    public Timer dueFirst() {
        return (Timer) next();
    }

    @Override
    public Action between(long from, long end, Action action) {
        return from < end
                ? new Intervention(roundest(from - StepContext.EPOCH_NANOS, end - StepContext.EPOCH_NANOS), action)
                : null;
    }

    /** Returns the roundest time in {@code [from, end)}, or {@code from} if the range is empty. */
    public static long roundest(long from, long end) {
        long unit = LARGEST_UNIT;
        while (unit > 1 && (from + unit - 1) / unit * unit >= end) {
            unit /= 10;
        }
        return (from + unit - 1) / unit * unit;
    }

    /** Adds a delay to the next message from one node to another. */
    public void delayNext(Node from, Node to, long nanos) {
        from.wasSlow |= from != to;
        to.wasSlow |= from != to;
        link(from, to).delayNanos = nanos;
    }

    /** Gives an actor no thread until the given time. */
    public void hold(Endpoint actor, long untilNanos) {
        holds++;
        actor.heldUntilNanos = untilNanos;
        for (Pending pending : ready) {
            if (pending.receiver() == actor) {
                pending.dueNanos = Math.max(pending.dueNanos, untilNanos);
            }
        }
    }

    /** Returns the number of times that an actor was held in this round. */
    public int holds() {
        return holds;
    }

    /** Pauses a node until the given time. Its clocks keep running. */
    public void pause(Node node, long untilNanos) {
        node.pausedUntilNanos = Math.max(node.pausedUntilNanos, untilNanos);
        node.wasPaused = true;
        node.wasSlow = true;
        firstTimer = null;
    }

    /** Returns true if any node has called a database or service in this execution. */
    public boolean usesServices() {
        return usesServices;
    }

    /** Makes the next call of a node to a database or service take longer. */
    public void slowNextCall(Node node, long nanos) {
        node.slowCallNanos = nanos;
    }

    @Override
    public void stopFaults(List<Node> nodes) {
        for (Node node : nodes) {
            node.pausedUntilNanos = 0;
            node.slowCallNanos = 0;
            node.failingCall(0);
        }
        network.dueBy(context.nowNanos() + between.mostMicros() * NANOS_PER_MICRO);
        for (Link link : links) {
            if (link != null) {
                link.delayNanos = 0;
            }
        }
        lossless = true;
        firstTimer = null;
    }

    /** Lets the network lose messages again, and forgets the stalls and delays of the last round. */
    public void beginRound(List<Node> nodes) {
        lossless = false;
        holds = 0;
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
            return true;
        }
        Link link = link(message.from().node(), message.to().node());
        long bits = draw(link);
        long nanos = latency(link, bits) + link.delayNanos;
        link.delayNanos = 0;
        boolean lost = between.loss() > 0 && !lossless && message.exposed() && unit(Mix64.mix(bits)) < between.loss();
        message.dueNanos = context.nowNanos() + nanos + (lost ? Latency.RETRANSMISSION_MICROS * NANOS_PER_MICRO : 0);
        return !lost || network.keepsOrder();
    }

    @Override
    void ready(Pending pending) {
        long due = context.deviations().areEnabled()
                ? context.deviations().turnNanos(pending, context.nowNanos())
                : drawTurnNanos(pending);
        pending.dueNanos = Math.max(due, pending.receiver().heldUntilNanos);
    }

    private long drawTurnNanos(Pending pending) {
        Node node = pending.receiver().node();
        Link link = link(node, node);
        long now = context.nowNanos();
        long nanos = link.delayNanos;
        link.delayNanos = 0;
        if (pending instanceof Task task && task.isServiceExchange()) {
            usesServices = true;
            nanos += latency(link, draw(link)) + node.slowCallNanos;
            node.slowCallNanos = 0;
        } else if (pending instanceof Resumption) {
            nanos += STALL_NANOS >> (Mix64.mix(seed, pending.text().hashCode()) >>> 62) * 2;
        } else {
            node.busySinceNanos = now > node.busyUntilNanos ? now : node.busySinceNanos;
            long wait = waitNanos(pending, link);
            wait = now - node.busySinceNanos > STALL_NANOS ? wait / BUSY_SPEED_UP : wait;
            node.busyUntilNanos = Math.max(node.busyUntilNanos, now + wait);
            nanos += wait;
        }
        return now + nanos;
    }

    /** Returns the wait for a thread, in whole microseconds. An actor's messages and tasks have separate priorities. */
    private long waitNanos(Pending pending, Link link) {
        long priority = Mix64.mix(seed, pending.receiver().name().hashCode() + (pending instanceof Task ? 1 : 0));
        double typical = slowestMicros / (1 << (priority >>> 1) % OCTAVES);
        double unit = unit(draw(link));
        return (long) Math.ceil(typical * (0.25 + 2 * unit * unit)) * NANOS_PER_MICRO;
    }

    /** Returns true if nothing else is due on the node of a ready message or timer before its turn. */
    @Override
    boolean runsOnArrival(Pending pending) {
        if (pending.receiver().heldUntilNanos > context.nowNanos()) {
            return false;
        }
        return !isAnyDue(pending.dueNanos, other -> other != pending
                && other.receiver().node() == pending.receiver().node());
    }

    /** Returns true if something is due within the longest ordinary stall. */
    @Override
    public boolean hasWorkSoon() {
        return isAnyDue(context.nowNanos() + STALL_NANOS, other -> true);
    }

    private boolean isAnyDue(long nanos, Predicate<Pending> counts) {
        boolean due = false;
        for (int i = 0; i < ready.size() && !due; i++) {
            due = ready.get(i).dueNanos <= nanos && counts.test(ready.get(i));
        }
        for (int i = 0; i < network.activeCount() && !due; i++) {
            due = network.active(i).get(0).dueNanos <= nanos && counts.test(network.active(i).get(0));
        }
        for (Timer timer : timers.byDueTime()) {
            if (due || timer.dueNanos > nanos) {
                break;
            }
            due = counts.test(timer);
        }
        return due;
    }

    /** Sets the time at which a timer fires: at least a microsecond from now, so that time goes on. */
    @Override
    void arm(Timer timer) {
        timer.dueNanos = Math.max(timer.deadlineNanos(), context.nowNanos() + NANOS_PER_MICRO);
        if (context.deviations().areEnabled()) {
            timer.dueNanos += context.deviations().latenessNanos(timer, context.nowNanos());
        } else if (!timer.isExact()) {
            timer.dueNanos += waitNanos(timer, link(timer.owner().node(), timer.owner().node()));
        }
        timers.schedule(timer);
        if (firstTimer != null && firstTimer.armed()) {
            firstTimer = (Timer) earlier(firstTimer, timer);
        }
    }

    private Link link(Node from, Node to) {
        int index = (from == null ? ends - 1 : from.index()) * ends + to.index();
        if (links[index] == null) {
            links[index] = drawLink(from, to);
        }
        return links[index];
    }

    /** Draws the latencies of a link. They do not depend on the number of nodes. */
    private Link drawLink(Node from, Node to) {
        Latency latency = from == to ? TO_SERVICE : between;
        Link link = new Link();
        link.seed = Mix64.mix(Mix64.mix(seed, from == null ? -1 : from.index()), to.index());
        Rng rng = new Rng(link.seed);
        link.least = rng.nextLogUniform(latency.leastMicros(), latency.mostMicros());
        link.range = rng.nextLogUniform(link.least, latency.mostMicros()) - link.least;
        return link;
    }

    /** Returns a hash of the link's seed, the current time, and the message's position among those sent then. */
    private long draw(Link link) {
        long now = context.nowNanos();
        link.place = now == link.lastNanos ? link.place + 1 : 0;
        link.lastNanos = now;
        return Mix64.mix(Mix64.mix(link.seed, now) + link.place);
    }

    /** Returns a latency in nanoseconds, rounded up to whole microseconds. High latencies are rare. */
    private static long latency(Link link, long bits) {
        double unit = unit(bits);
        return (long) Math.ceil(link.least + link.range * unit * unit * unit) * NANOS_PER_MICRO;
    }

    private static double unit(long bits) {
        return (bits >>> 11) * 0x1.0p-53;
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
        first = firstTimer() == null ? first : earlier(first, firstTimer());
        next = first;
        nextNanos = first == null ? Long.MAX_VALUE : Math.max(context.nowNanos(), dueNanos(first));
    }

    /** Returns the armed timer that is due first, or null. */
    public Pending firstTimer() {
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
    private static Pending earlier(Pending a, Pending b) {
        if (a == null) {
            return b;
        }
        long dueA = dueNanos(a);
        if (b.dueNanos > dueA) {
            // A pause can only delay b further, so there is no need to check whether its receiver is paused.
            return a;
        }
        long dueB = dueNanos(b);
        return dueA < dueB || dueA == dueB && a.serial < b.serial ? a : b;
    }

    /** Returns the due time in nanoseconds, postponed to the end of the receiver's pause. */
    public static long dueNanos(Pending pending) {
        return Math.max(pending.dueNanos, pending.receiver().node().pausedUntilNanos);
    }
}
