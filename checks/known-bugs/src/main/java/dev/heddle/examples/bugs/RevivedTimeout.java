package dev.heddle.examples.bugs;

import akka.actor.AbstractActor;
import akka.actor.Props;
import akka.actor.ReceiveTimeout;
import dev.heddle.api.Setup;
import dev.heddle.harness.invariant.Invariant;
import java.time.Duration;

/**
 * A cancelled receive timeout starts again after the current message has been handled.
 *
 * <p>In this scenario, a fridge uses a receive timeout to warn that its door is open. When the door closes, the
 * mailbox may already hold one warning for each time that it was opened. More warnings indicate the bug.
 */
public final class RevivedTimeout extends OneActor {
    public RevivedTimeout() {
        super(8, "open", "close");
    }

    @Override
    Props props(Setup setup) {
        return Props.create(Fridge.class, Fridge::new);
    }

    @Override
    Invariant property() {
        return new Never(IllegalStateException.class);
    }

    private static final class Fridge extends AbstractActor {
        private boolean open;
        private int openings;
        private int warningsSinceClosed;

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(ReceiveTimeout.class, timeout -> warn())
                    .match(String.class, this::move)
                    .build();
        }

        private void move(String text) {
            open = text.startsWith("open");
            warningsSinceClosed = 0;
            if (open) {
                openings++;
                getContext().setReceiveTimeout(Duration.ofMinutes(1));
            } else {
                getContext().cancelReceiveTimeout();
            }
            getSender().tell("done: " + text, getSelf());
        }

        private void warn() {
            if (!open && ++warningsSinceClosed > openings) {
                throw new IllegalStateException("keeps warning although the door is closed");
            }
        }
    }
}
