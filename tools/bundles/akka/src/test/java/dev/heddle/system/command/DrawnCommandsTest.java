package dev.heddle.system.command;

import static dev.heddle.api.Property.repliesAgain;
import static dev.heddle.api.akka.Actors.node;
import static dev.heddle.api.akka.Actors.typedRef;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.Props;
import dev.heddle.akka.actor.ActorClient;
import dev.heddle.api.Client;
import dev.heddle.api.Commands;
import dev.heddle.api.RandomSource;
import dev.heddle.api.Scenario;
import dev.heddle.api.ScenarioSpec;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.system.definition.Definition;
import dev.heddle.system.property.PropertyCompiler;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DrawnCommandsTest {
    record Add(int item) {}

    private static final Client NOBODY = ActorClient.addresses().nobody();

    static Commands commands(Scenario scenario) {
        Definition definition = PropertyCompiler.define(ScenarioSpec.of(scenario), List.of());
        definition.clientCommands().complete(DrawnCommandsTest.class.getClassLoader(), ActorClient.addresses());
        return definition.commands();
    }

    private static Commands shop() {
        var cart = node("cart", n -> Props.empty());
        var bank = node("bank", n -> Props.empty());
        return commands(Scenario.of(cart, bank)
                .clientsSend(cart, rng -> "buy " + rng.number(), rng -> "go")
                .clientsSend(bank, rng -> "go", rng -> "pay")
                .clientsSend(cart.child("items/first"), rng -> new Add(rng.between(1, 9)))
                .check(repliesAgain(Duration.ofSeconds(1), rng -> new Add(1))));
    }

    @Test
    void aQueryGoesToTheNodesOfSimilarCommands() {
        DrawnCommands commands = (DrawnCommands) shop();

        assertTrue(commands.getsSimilar("buy 1234", "cart"));
        assertFalse(commands.getsSimilar("buy 1234", "bank"));
        assertTrue(commands.getsSimilar("go", "cart") && commands.getsSimilar("go", "bank"));
        assertFalse(commands.getsSimilar("pay", "cart"));
        assertTrue(commands.getsSimilar("/items/first Add[item=77]", "cart"));
        assertFalse(commands.getsSimilar("Add[item=77]", "cart"));
    }

    /** Minimizing tries other nodes for a command, and must not invent commands that clients never send. */
    @Test
    void aCommandIsRedirectedOnlyIfEachOfItsPossibleSourcesAllowsThat() {
        var cart = node("cart", n -> Props.empty());
        var bank = node("bank", n -> Props.empty());
        DrawnCommands commands = (DrawnCommands) commands(
                Scenario.of(cart, bank).clientsSend(rng -> "get 1").clientsSend(bank, rng -> "get 2"));

        assertTrue(commands.canRedirect("get 1", "cart", "bank"));
        assertFalse(commands.canRedirect("get 2", "bank", "cart"));
        assertFalse(shop().sends("/items/first Add[item=77]", "bank"));
    }

    @Test
    void aCommandForAChildBeginsWithItsPath() {
        assertEquals("items/first", shop().receiver("/items/first Add[item=1]"));
        assertEquals(new Add(1), shop().message("/items/first Add[item=1]", NOBODY));
        assertEquals("", shop().receiver("buy 1"));
    }

    @Test
    void eachCommandIsSentToANodeThatAcceptsIt() {
        Commands commands = shop();
        Rng rng = new Rng(1);
        for (int i = 0; i < 100; i++) {
            String command = commands.next(new SeededSource(rng, i));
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
        Commands commands = commands(Scenario.of(node("shop", n -> Props.empty()))
                .clientsAsk((rng, client) -> new Ping(typedRef(client)))
                .check(repliesAgain(Duration.ofSeconds(1), (rng, client) -> new Ping(typedRef(client)))));

        assertEquals("Ping[replyTo=client]", commands.probe(0));
    }

    @Test
    void aStringWithALeadingSlashIsNotAPath() {
        var chat = node("chat", n -> Props.empty());
        Commands commands = commands(Scenario.of(chat).clientsSend(chat, rng -> "/join room"));
        String text = commands.next(new SeededSource(new Rng(1), 0));
        assertEquals("", commands.receiver(text));
        assertEquals("/join room", commands.message(text, NOBODY));
        assertEquals("/my file", commands.response("/my file"));
    }

    @Test
    void drawsFromRangesWithMoreValuesThanAnIntCanCount() {
        RandomSource draws = new SeededSource(new Rng(1), 0);
        assertTrue(IntStream.range(0, 100).allMatch(i -> draws.between(0, Integer.MAX_VALUE) >= 0));
        assertEquals(100, IntStream.range(0, 100)
                .map(i -> draws.between(Integer.MIN_VALUE, Integer.MAX_VALUE)).distinct().count());
    }
}
