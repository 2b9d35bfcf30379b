package dev.heddle.examples.bugs;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import dev.heddle.api.Setup;
import dev.heddle.harness.invariant.Invariant;
import java.time.Duration;

/**
 * A typed actor receives {@code null} if it cancels its receive timeout while the timeout message is already in the
 * mailbox.
 *
 * <p>In this scenario, a screen turns dark after a minute of inactivity unless a film is playing.
 */
public final class NullMessage extends TypedActor {
    public NullMessage() {
        super(8, "browse", "film");
    }

    @Override
    Behavior<?> behavior(Setup setup) {
        return Behaviors.<Object>setup(context -> Behaviors.receiveMessage(message -> {
            if (message.equals("dark")) {
                return Behaviors.same();
            }
            Request request = (Request) message;
            if (request.is("browse")) {
                context.setReceiveTimeout(Duration.ofMinutes(1), "dark");
            } else {
                context.cancelReceiveTimeout();
            }
            request.answer();
            return Behaviors.same();
        }));
    }

    @Override
    Invariant property() {
        return new Never(NullPointerException.class);
    }
}
