package dev.heddle.examples.bugs;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.util.Timeout;
import dev.heddle.api.Setup;
import dev.heddle.harness.invariant.Invariant;
import java.time.Duration;
import scala.reflect.ClassTag;

/**
 * Replies to two asks made through Akka's Scala API reach a typed actor out of order.
 *
 * <p>In this scenario, the actor draws ascending numbers from a machine and throws if they arrive out of order.
 */
public final class SwappedAnswers extends TypedActor {
    private record Draw(ActorRef<Integer> replyTo) {}

    public SwappedAnswers() {
        super(6, "draw");
    }

    @Override
    Behavior<?> behavior(Setup setup) {
        return Behaviors.<Object>setup(context -> {
            ActorRef<Draw> machine = context.spawn(machine(1), "machine");
            int[] last = new int[1];
            return Behaviors.receiveMessage(message -> {
                if (message instanceof Request request) {
                    context.asScala().ask(machine, Draw::new, number -> number.getOrElse(() -> "no number"),
                            Timeout.create(Duration.ofHours(1)), ClassTag.apply(Integer.class));
                    request.answer();
                } else if (message instanceof Integer number) {
                    if (number < last[0]) {
                        throw new IllegalStateException("drew " + number + " after " + last[0]);
                    }
                    last[0] = number;
                }
                return Behaviors.same();
            });
        });
    }

    private static Behavior<Draw> machine(int next) {
        return Behaviors.receiveMessage(draw -> {
            draw.replyTo().tell(next);
            return machine(next + 1);
        });
    }

    @Override
    Invariant property() {
        return new Never(IllegalStateException.class);
    }
}
