package dev.heddle.system.command;

import static dev.heddle.api.akka.Actors.node;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.Props;
import dev.heddle.akka.actor.ActorClient;
import dev.heddle.api.Commands;
import dev.heddle.api.RandomSource;
import dev.heddle.api.Scenario;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.error.HookError;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A schedule creates only objects of the classes that the scenario's own commands have. */
class CommandClassesTest {
    private static final AtomicBoolean RAN = new AtomicBoolean();

    record Gadget() {
        static {
            RAN.set(true);
        }
    }

    record Box(Object content) {}

    record Pay(Method method) {}

    sealed interface Method {}

    record Cash() implements Method {}

    record Card() implements Method {}

    private static Commands sending(Commands.Generator command, Class<?>... declared) {
        return DrawnCommandsTest
                .commands(Scenario.of(node("shop", n -> Props.empty())).clientsSend(command).commandClasses(declared));
    }

    private static Object read(Commands commands, String text) {
        return commands.message(text, ActorClient.addresses().nobody());
    }

    private static void assertRefused(Commands commands, String text) {
        String message = assertThrows(IllegalArgumentException.class, () -> read(commands, text)).getMessage();
        assertTrue(message.contains("is not one of the scenario's command classes"), message);
        assertFalse(RAN.get());
    }

    @ParameterizedTest
    @ValueSource(strings = {"Gadget", "Gadget[]", "Gadget.CONSTANT", "/child Gadget[]", "Box[Gadget[]]", "Pay[Gadget]",
        "Some(Gadget)", "java.util.Map{Gadget=1}", "java.util.Properties{}", "akka.actor.PoisonPill$"})
    void anotherClassIsRefusedBeforeItsCodeRuns(String text) {
        assertRefused(sending(rng -> rng.oneOf(new Box(1), new Pay(new Cash()))), text);
    }

    @Test
    void aScenarioThatSendsStringsAllowsNoClass() {
        assertRefused(sending(rng -> "buy"), Gadget.class.getName() + "[]");
    }

    @Test
    void anAnswerAllowsNoClass() {
        Commands commands = sending(rng -> new Box(1));
        assertRefused(commands, commands.response(new Cash()));
    }

    @Test
    void plainValuesAndTheDeclaredTypesOfFieldsAreAllowed() {
        assertEquals(new Pay(new Card()), read(sending(rng -> new Pay(new Cash())), "Pay[Card[]]"));
        assertEquals(new Box(List.of(2L)), read(sending(rng -> new Box(1)), "Box[java.util.List[2L]]"));
    }

    @Test
    void rareCommandsAreAllowed() {
        Commands commands = sending(
                rng -> new Box(rng.chance(1e-9) ? new Cash() : rng.between(0, 1_000_000) == 0 ? new Card() : 1));
        assertEquals(new Box(new Cash()), read(commands, "Box[Cash[]]"));
        assertEquals(new Box(new Card()), read(commands, "Box[Card[]]"));
    }

    @Test
    void aQueryMayHaveItsOwnClass() {
        DrawnCommands commands = (DrawnCommands) sending(rng -> new Box(1));
        assertEquals(new Cash(), read(commands, commands.route(new Cash(), "")));
    }

    @Test
    void aSearchSendsNoCommandThatAReplayWouldRefuse() {
        Commands.Generator late = rng -> rng.number() > 9_000 ? new Cash() : "buy";
        RandomSource draws = new SeededSource(new Rng(1), 9_000);
        assertTrue(assertThrows(HookError.class, () -> sending(late).next(draws)).getMessage()
                .contains("add it with commandClasses"));
        assertEquals(new Cash(), read(sending(late, Method.class), sending(late, Method.class).next(draws)));
    }
}
