package dev.heddle.akka.persistence;

import akka.pattern.CircuitBreakerOpenException;
import com.typesafe.config.Config;
import java.util.Optional;
import scala.concurrent.duration.Duration;

/**
 * The circuit breaker between one node and a plugin. It follows the rules of Akka's {@code CircuitBreaker}, whose tasks
 * and timers would add steps to every write, and whose state would outlive an execution in a shared actor system.
 */
final class SimulatedBreaker {
    /** The timeout that never expires. */
    static final long NO_TIMEOUT = 0;

    private final int maxFailures;
    private final long callTimeoutNanos;
    private final long resetTimeoutNanos;
    private State state = State.CLOSED;
    private int failuresInARow;
    private long openUntilNanos;

    private enum State {
        CLOSED,
        OPEN,
        /** One call tests whether the plugin works again. */
        HALF_OPEN
    }

    SimulatedBreaker(int maxFailures, long callTimeoutNanos, long resetTimeoutNanos) {
        this.maxFailures = maxFailures;
        this.callTimeoutNanos = callTimeoutNanos;
        this.resetTimeoutNanos = resetTimeoutNanos;
    }

    /** Returns the breaker that the settings of a journal or a snapshot store describe. */
    static SimulatedBreaker of(Config plugin) {
        Config settings = plugin.getConfig("circuit-breaker");
        return new SimulatedBreaker(settings.getInt("max-failures"), settings.getDuration("call-timeout").toNanos(),
                settings.getDuration("reset-timeout").toNanos());
    }

    /** Returns a breaker that only limits the time of each call. */
    static SimulatedBreaker neverOpen(long callTimeoutNanos) {
        return new SimulatedBreaker(Integer.MAX_VALUE, callTimeoutNanos, 0);
    }

    long callTimeoutNanos() {
        return callTimeoutNanos;
    }

    /** Begins a call. Returns the exception with which the call fails at once, unless the breaker lets it through. */
    Optional<Throwable> begin(long nowNanos) {
        if (state == State.CLOSED) {
            return Optional.empty();
        }
        if (state == State.OPEN && nowNanos >= openUntilNanos) {
            state = State.HALF_OPEN;
            return Optional.empty();
        }
        return Optional.of(new CircuitBreakerOpenException(Duration.fromNanos(Math.max(0, openUntilNanos - nowNanos)),
                "Circuit Breaker is open; calls are failing fast"));
    }

    /** Records that a call which was let through has succeeded. */
    void succeeded() {
        if (state != State.OPEN) {
            state = State.CLOSED;
            failuresInARow = 0;
        }
    }

    /** Records that a call which was let through has failed or timed out. */
    void failed(long nowNanos) {
        if (state == State.OPEN) {
            return;
        }
        failuresInARow++;
        if (state == State.HALF_OPEN || failuresInARow == maxFailures) {
            state = State.OPEN;
            openUntilNanos = nowNanos + resetTimeoutNanos;
        }
    }
}
