package dev.heddle.api;

import static dev.heddle.api.Scenario.node;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.Props;
import dev.heddle.harness.random.Rng;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DrawnCommandsTest {
    record Add(int item) {}

    private static Commands shop() {
        var cart = node("cart", n -> Props.empty());
        var bank = node("bank", n -> Props.empty());
        return Scenario.of(cart, bank)
                .clientsSend(cart, rng -> "buy " + rng.number(), rng -> "go")
                .clientsSend(bank, rng -> "go", rng -> "pay")
                .clientsSend(cart.child("items/first"), rng -> new Add(rng.between(1, 9)))
                .answersAgain(Duration.ofSeconds(1), rng -> new Add(1))
                .definition.commands();
    }

    /** Minimizing tries other nodes for a command, and must not invent commands that clients never send. */
    @Test
    void aCommandGoesToItsNodesOnly() {
        Commands commands = shop();
        assertTrue(commands.sends("buy 1234", "cart"));
        assertFalse(commands.sends("buy 1234", "bank"));
        assertTrue(commands.sends("go", "cart") && commands.sends("go", "bank"));
        assertFalse(commands.sends("pay", "cart"));
        assertTrue(commands.sends("/items/first Add[item=77]", "cart"));
        assertFalse(commands.sends("Add[item=77]", "cart"));
    }

    @Test
    void aCommandForAChildBeginsWithItsPath() {
        assertEquals("items/first", shop().receiver("/items/first Add[item=1]"));
        assertEquals(new Add(1), shop().message("/items/first Add[item=1]"));
        assertEquals("", shop().receiver("buy 1"));
    }

    @Test
    void eachCommandIsSentToANodeThatAcceptsIt() {
        Commands commands = shop();
        Rng rng = new Rng(1);
        for (int i = 0; i < 100; i++) {
            String command = commands.next(i, rng);
            assertTrue(commands.sends(command, "cart") || commands.sends(command, "bank"), command);
        }
    }

    @Test
    void aProbeGoesToTheActorThatGetsSuchCommands() {
        assertEquals("/items/first Add[item=1]", shop().probe(0));
    }

    record Ping(akka.actor.typed.ActorRef<String> replyTo) {}

    @Test
    void aProbeMayContainATypedReplyAddress() {
        Commands commands = Scenario.of(node("shop", n -> Props.empty()))
                .clientsAsk((rng, client) -> new Ping(client.typedRef()))
                .answersAgain(Duration.ofSeconds(1), (rng, client) -> new Ping(client.typedRef()))
                .definition.commands();

        assertEquals("Ping[replyTo=client]", commands.probe(0));
    }

    @Test
    void aStringWithALeadingSlashIsNotAPath() {
        var chat = node("chat", n -> Props.empty());
        Commands commands = Scenario.of(chat).clientsSend(chat, rng -> "/join room").definition.commands();
        String text = commands.next(0, new Rng(1));
        assertEquals("", commands.receiver(text));
        assertEquals("/join room", commands.message(text));
        assertEquals("/my file", commands.response("/my file"));
    }

    @Test
    void drawsFromRangesWithMoreValuesThanAnIntCanCount() {
        Draws draws = new Draws(new Rng(1), 0);
        assertTrue(IntStream.range(0, 100).allMatch(i -> draws.between(0, Integer.MAX_VALUE) >= 0));
        assertEquals(100, IntStream.range(0, 100)
                .map(i -> draws.between(Integer.MIN_VALUE, Integer.MAX_VALUE)).distinct().count());
    }
}
