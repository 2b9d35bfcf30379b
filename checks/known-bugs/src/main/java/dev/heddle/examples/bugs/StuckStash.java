package dev.heddle.examples.bugs;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.StashBuffer;
import dev.heddle.api.Setup;
import java.time.Duration;

/**
 * An individually unstashed message goes to a stale behavior if the actor unstashes with {@code Behaviors.same()}.
 *
 * <p>In this scenario, a shop stashes its customers' requests until it opens, and then unstashes them one at a time.
 */
public final class StuckStash extends TypedActor {
    public StuckStash() {
        super(4, "buy");
    }

    @Override
    Behavior<?> behavior(Setup setup) {
        return Behaviors.<Object>withTimers(timers -> {
            timers.startSingleTimer("open", "open", Duration.ofSeconds(5));
            return Behaviors.withStash(10, StuckStash::closed);
        });
    }

    private static Behavior<Object> closed(StashBuffer<Object> queue) {
        return Behaviors.receiveMessage(message -> {
            if (message.equals("open")) {
                return queue.unstash(open(queue), 1, customer -> customer);
            }
            queue.stash(message);
            return Behaviors.same();
        });
    }

    private static Behavior<Object> open(StashBuffer<Object> queue) {
        return Behaviors.receiveMessage(customer -> {
            ((Request) customer).answer();
            return queue.unstash(Behaviors.same(), 1, next -> next);
        });
    }
}
