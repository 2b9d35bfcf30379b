package dev.heddle.examples.bugs;

import akka.actor.AbstractActor;
import akka.actor.AbstractActorWithStash;
import akka.actor.ActorRef;
import akka.actor.Props;
import dev.heddle.api.Setup;
import java.time.Duration;

/**
 * The message registered with {@code watchWith} is lost if it arrives while the watcher is stashing messages.
 *
 * <p>In this scenario, a kitchen spawns and watches one cook per order. The cook stops when the dish is ready. During a
 * break, the kitchen stashes all messages.
 */
public final class LostTermination extends OneActor {
    public LostTermination() {
        super(6, "order", "break");
    }

    @Override
    Props props(Setup setup) {
        return Props.create(Kitchen.class, Kitchen::new);
    }

    private record Ready(String order, ActorRef client) {}

    private static final class Kitchen extends AbstractActorWithStash {
        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(Ready.class, ready -> ready.client().tell("done: " + ready.order(), getSelf()))
                    .match(String.class, text -> text.startsWith("order"), this::cook)
                    .match(String.class, text -> text.startsWith("break"), this::rest)
                    .build();
        }

        private void cook(String order) {
            ActorRef cook = getContext().actorOf(Props.create(Cook.class, Cook::new));
            getContext().watchWith(cook, new Ready(order, getSender()));
            cook.tell(order, getSelf());
        }

        private void rest(String text) {
            getSender().tell("done: " + text, getSelf());
            getContext().getSystem().scheduler().scheduleOnce(
                    Duration.ofSeconds(5), getSelf(), "work", getContext().getDispatcher(), getSelf());
            getContext().become(receiveBuilder()
                    .matchEquals("work", work -> {
                        getContext().unbecome();
                        unstashAll();
                    })
                    .matchAny(any -> stash())
                    .build());
        }
    }

    private static final class Cook extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(order -> getContext().stop(getSelf())).build();
        }
    }
}
