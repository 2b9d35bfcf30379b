package dev.heddle.examples.bugs;

import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import dev.heddle.api.Setup;
import dev.heddle.harness.invariant.Invariant;
import java.time.Duration;

/**
 * An actor with two nested {@code restartWithBackoff} supervisors receives an internal Akka message.
 *
 * <p>The inner supervisor restarts a printer and sets a timer to reset the restart count. If the outer supervisor
 * restarts the printer before the timer fires, the printer receives the timer's message.
 */
public final class ForeignMessage extends TypedActor {
    public ForeignMessage() {
        super(8, "print", "jam", "fire");
    }

    @Override
    Behavior<?> behavior(Setup setup) {
        Behavior<Request> printer = Behaviors.receiveMessage(request -> {
            if (request.is("jam")) {
                throw new IllegalArgumentException("paper jam");
            } else if (request.is("fire")) {
                throw new IllegalStateException("on fire");
            }
            request.answer();
            return Behaviors.same();
        });
        Behavior<Request> inner = Behaviors.supervise(printer).onFailure(IllegalArgumentException.class, backoff());
        return Behaviors.supervise(inner).onFailure(IllegalStateException.class, backoff());
    }

    private static SupervisorStrategy backoff() {
        return SupervisorStrategy.restartWithBackoff(Duration.ofSeconds(1), Duration.ofMinutes(1), 0);
    }

    @Override
    Invariant property() {
        return new Never(ClassCastException.class);
    }
}
