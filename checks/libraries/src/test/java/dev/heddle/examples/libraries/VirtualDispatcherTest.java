package dev.heddle.examples.libraries;

import static dev.heddle.api.pekko.Actors.node;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.Heddle;
import dev.heddle.api.Scenario;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;
import org.junit.jupiter.api.Test;

/** Pekko's dispatcher with virtual threads is a dispatcher like the others. */
class VirtualDispatcherTest {
    private static final String VIRTUAL = "pekko.actor.default-dispatcher.executor = virtual-thread-executor";

    static final class Stock extends AbstractActor {
        private int items = 1;
        private boolean hasSeenPlatformThread;

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchEquals("ask", _ -> {
                hasSeenPlatformThread |= !Thread.currentThread().isVirtual();
                getSender().tell(items > 0, getSelf());
            }).matchEquals("take", _ -> items--).build();
        }
    }

    /** Takes an item if one was left when it asked. */
    static final class Shop extends AbstractActor {
        private final ActorRef stock;

        Shop(ActorRef stock) {
            this.stock = stock;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchEquals("buy", _ -> stock.tell("ask", getSelf()))
                    .match(Boolean.class, isLeft -> {
                        if (isLeft) {
                            stock.tell("take", getSelf());
                        }
                    }).build();
        }
    }

    private static Scenario shop(boolean checksItems) {
        var stock = node("stock", _ -> new Stock());
        var shop = node("shop", context -> new Shop(context.ref("stock")));
        return Scenario.of(shop, stock).config(VIRTUAL).clientsSend(shop, _ -> "buy")
                .always("no-overselling", state -> !checksItems || state.of(stock).items >= 0)
                .never("platform-thread", state -> state.of(stock).hasSeenPlatformThread);
    }

    @Test
    void anExplanationNamesTheActorsAndTheirMessages() {
        String message = assertThrows(AssertionError.class,
                () -> Heddle.settings().seed(1).executions(100).fuzz(() -> shop(true))).getMessage();
        assertTrue(message.contains("stock gets take"), message);
    }

    @Test
    void handlersRunOnVirtualThreads() {
        Heddle.settings().seed(1).executions(10).fuzz(() -> shop(false));
    }
}
