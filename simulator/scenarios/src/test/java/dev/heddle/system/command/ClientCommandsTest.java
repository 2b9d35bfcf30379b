package dev.heddle.system.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.api.HttpReply;
import dev.heddle.api.ProcessSpec;
import dev.heddle.api.Scenario;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.system.codec.Addresses;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClientCommandsTest {
    private static final ProcessSpec SHOP = Scenario.process("shop", arguments -> {});
    private static final ProcessSpec BANK = Scenario.process("bank", arguments -> {});
    private static final List<String> NODES = List.of("shop", "bank");

    private final ClientCommands commands = new ClientCommands();

    record Buy(int item) {}

    record Cart(List<String> items) {}

    record Job(List<String> log, Runnable task) {}

    private void complete() {
        commands.complete(getClass().getClassLoader(), Addresses.NONE);
    }

    private Workload.Draw draw(int count) {
        return commands.next(new SeededSource(new Rng(count), count), count);
    }

    private List<String> receiversOf(Workload.Draw draw) {
        return NODES.stream().filter(draw.receivers()).toList();
    }

    private Reply replyTo(Object value) {
        commands.add(NODES, List.of(SHOP), (random, client) -> "go");
        complete();
        return commands.reply(value, false);
    }

    @Test
    void aListIsSentInOrderBeforeAnyOfItsCommandsIsRepeated() {
        commands.addListed(NODES, List.of(BANK), (random, client) -> "pay");
        commands.addListed(NODES, List.of(SHOP), (random, client) -> new Buy(1));
        complete();
        assertEquals(List.of("pay", "Buy[item=1]"), List.of(draw(0).text(), draw(1).text()));
        assertEquals(List.of("bank"), receiversOf(draw(0)));

        Set<String> later = new HashSet<>();
        for (int count = 2; count < 20; count++) {
            later.add(draw(count).text());
        }
        assertEquals(Set.of("pay", "Buy[item=1]"), later);
    }

    @Test
    void besideGeneratorsAListIsNeitherDrawnNorInTheCatalog() {
        commands.addListed(NODES, List.of(BANK), (random, client) -> "pay");
        commands.add(NODES, List.of(SHOP), (random, client) -> "browse");
        complete();
        assertFalse(commands.isOnlyList());
        assertEquals("browse", draw(0).text());
        assertEquals(List.of("browse"), commands.catalog(-1, Map.of()).kinds());
        assertTrue(commands.list().find("pay").isPresent());
    }

    @Test
    void aScheduleCannotNameAClassThatClientsNeverSend() {
        commands.add(NODES, List.of(SHOP), (random, client) -> new Buy(random.between(1, 3)));
        complete();
        assertEquals(new Buy(99), commands.command("Buy[item=99]"));
        assertThrows(IllegalArgumentException.class, () -> commands.command("Cart[items=[]]"));
    }

    @Test
    void theTextOfAnHttpReplyOmitsItsHeaders() {
        Reply reply = replyTo(new HttpReply(201, "7", Map.of("Date", "today")));
        assertEquals("HttpReply[status=201, body=\"7\"]", reply.text());
        assertEquals(201, reply.status());
    }

    @Test
    void aPropertySeesTheOriginalReplyUntilTheApplicationChangesIt() {
        Cart cart = new Cart(new ArrayList<>(List.of("tea")));
        Reply reply = replyTo(cart);
        assertSame(cart, KeptReply.in(reply));

        cart.items().add("milk");
        assertEquals(new Cart(List.of("tea")), KeptReply.in(reply));
    }

    @Test
    void aChangedReplyThatCannotBeCopiedIsAnErrorInTheScenario() {
        Job job = new Job(new ArrayList<>(), () -> {});
        Reply reply = replyTo(job);
        job.log().add("started");
        assertThrows(HookError.class, () -> KeptReply.in(reply));
    }

    @Test
    void aSessionRepliesWithItsLastCallUnlessItThrewOrMadeNone() {
        Reply lastCall = replyTo(new HttpReply(200, "ok"));
        Reply completed = new SessionEnd(lastCall, null, null).reply("done");
        assertEquals(new HttpReply(200, "ok"), KeptReply.in(completed));
        assertFalse(KeptReply.isAbsent(completed));

        Reply threw = new SessionEnd(lastCall, new IOException(), null).reply("IOException");
        assertTrue(threw.error());
        assertTrue(KeptReply.isAbsent(threw));

        Reply withoutCalls = new SessionEnd(null, null, null).reply("done");
        assertFalse(withoutCalls.error());
        assertTrue(KeptReply.isAbsent(withoutCalls));
    }
}
