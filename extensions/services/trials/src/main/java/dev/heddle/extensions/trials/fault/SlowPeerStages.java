package dev.heddle.extensions.trials.fault;

import dev.heddle.harness.inject.fault.SlowPeer;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.call.Call;
import dev.heddle.harness.world.delivery.ClientRequest;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * The faults that follow one very slow call. The moment at which its caller gives up shows the timeout, wherever that
 * is configured. The peer then stays slow twice: just below the timeout, so that calls hold their threads for as long
 * as they can, and just above it, so that they are retried and their work is wasted.
 */
public final class SlowPeerStages {
    private static final double BELOW = 0.9;
    private static final double ABOVE = 1.1;

    /** A caller that goes on sooner than this has not waited for the call at all. */
    private static final Duration SHORTEST_TIMEOUT = Duration.ofMillis(50);

    /** The delays for a caller without a timeout. */
    private static final List<Duration> WITHOUT_TIMEOUT = List.of(Duration.ofSeconds(1), Duration.ofSeconds(10));

    private static final MathContext TWO_DIGITS = new MathContext(2);

    private final World world;
    private final Call probe;
    private final Duration stageLength;
    private final long sentNanos;
    private final Deque<Duration> delays = new ArrayDeque<>();

    /** True if the probe serves no known request, and clients get no errors otherwise. */
    private final boolean errorsShowTimeout;

    private boolean isProbing = true;
    private boolean repliedAtOnce;
    private boolean wasRepeated;
    private int clientEventsRead;
    private long dueNanos;

    /**
     * @param probe the call that has just been made slow
     * @param probeEndNanos the simulated time at which it goes through
     */
    SlowPeerStages(World world, Call probe, long probeEndNanos, Duration stageLength) {
        this.world = world;
        this.probe = probe;
        this.stageLength = stageLength;
        sentNanos = World.EPOCH_NANOS + probe.step().nanos();
        clientEventsRead = world.clients().size();
        errorsShowTimeout = probe.cause() == ClientRequest.NONE && !hasErrorFrom(0);
        dueNanos = probeEndNanos;
    }

    /** Receives a call that has followed the probe. */
    public void see(Call call) {
        boolean isSameWork = call.cause() == probe.cause() && call.cause() != ClientRequest.NONE;
        wasRepeated |= isSameWork && call.route().equals(probe.route()) && hasWaited();
    }

    /** Reads the last step, and ends the probe if its caller has given up. */
    public void update() {
        if (!isProbing) {
            return;
        }
        if (!hasWaited()) {
            repliedAtOnce = probe.cause().hasReply();
        } else if (hasGivenUp()) {
            long timeoutNanos = world.nowNanos() - sentNanos;
            long serviceNanos = world.network().slowPeers().serviceNanos(probe.service().orElseThrow());
            double belowNanos = BELOW * timeoutNanos - serviceNanos;
            if (belowNanos > 0) {
                delays.add(rounded(belowNanos));
            }
            delays.add(rounded(ABOVE * timeoutNanos));
            isProbing = false;
            dueNanos = world.nowNanos();
        }
        clientEventsRead = world.clients().size();
    }

    private boolean hasWaited() {
        return world.nowNanos() - sentNanos >= SHORTEST_TIMEOUT.toNanos();
    }

    private boolean hasGivenUp() {
        boolean closedConnection = probe.parties().peer() != null && probe.reply() == null && !probe.isOpen();
        boolean repliedWithoutIt = probe.cause().hasReply() && !repliedAtOnce;
        return closedConnection || repliedWithoutIt || wasRepeated
                || (errorsShowTimeout && hasErrorFrom(clientEventsRead));
    }

    private boolean hasErrorFrom(int clientEvent) {
        return world.clients().subList(clientEvent, world.clients().size()).stream()
                .anyMatch(event -> event instanceof ClientEvent.Replied replied && replied.error());
    }

    private static Duration rounded(double nanos) {
        return Duration.ofNanos(BigDecimal.valueOf(nanos).round(TWO_DIGITS).longValue());
    }

    public boolean isProbing() {
        return isProbing;
    }

    public boolean hasNext() {
        return isProbing || !delays.isEmpty();
    }

    /** Returns the simulated time of the next fault, or of the end of the last. */
    public long dueNanos() {
        return dueNanos;
    }

    /** Returns the fault that is due. */
    public SlowPeer next() {
        assert hasNext() : "the last stage has begun";
        if (isProbing) {
            delays.addAll(WITHOUT_TIMEOUT);
            isProbing = false;
        }
        dueNanos += stageLength.toNanos();
        return new SlowPeer(probe.service().orElseThrow(), delays.remove(), stageLength);
    }
}
