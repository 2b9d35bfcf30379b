package dev.heddle.system.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import akka.actor.ActorRef;
import akka.actor.Identify;
import akka.actor.Nobody$;
import akka.actor.PoisonPill;
import akka.actor.typed.javadsl.Adapter;
import dev.heddle.akka.actor.ActorClient;
import dev.heddle.system.codec.Shop.Any;
import dev.heddle.system.codec.Shop.Ask;
import dev.heddle.system.codec.Shop.Cancel;
import dev.heddle.system.codec.Shop.Lists;
import dev.heddle.system.codec.Shop.Maybe;
import dev.heddle.system.codec.Shop.Mode;
import dev.heddle.system.codec.Shop.Numbers;
import dev.heddle.system.codec.Shop.Place;
import dev.heddle.system.codec.Shop.Refund;
import dev.heddle.system.codec.Shop.Scala;
import dev.heddle.system.codec.Shop.Shouted;
import dev.heddle.system.codec.Shop.Tick;
import dev.heddle.system.codec.Shop.Times;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import scala.Option;
import scala.Some;
import scala.Tuple2;
import scala.collection.immutable.List$;
import scala.collection.immutable.Map$;
import scala.collection.immutable.Map.Map1;
import scala.collection.immutable.Set$;
import scala.concurrent.duration.FiniteDuration;

class CommandTextTest {
    private static final CommandText TEXT = textsFor(Shop.Command.class);
    private static final ActorRef CLIENT = Nobody$.MODULE$;

    private static Object read(String text) {
        return TEXT.read(text, type -> type == ActorRef.class ? CLIENT : Adapter.toTyped(CLIENT));
    }

    private static void assertText(String text, Object command) {
        assertEquals(text, TEXT.write(command));
        assertEquals(command, read(text));
    }

    /** Checks a command whose class has no equals. */
    private static void assertTextOnly(String text, Object command) {
        assertEquals(text, TEXT.write(command));
        assertSame(command.getClass(), read(text).getClass());
        assertEquals(text, TEXT.write(read(text)));
    }

    private static void assertRefused(String message, Object command) {
        assertEquals(message, assertThrows(IllegalArgumentException.class, () -> TEXT.write(command)).getMessage());
    }

    private static void assertInvalid(String message, String text) {
        assertEquals(message, assertThrows(IllegalArgumentException.class, () -> read(text)).getMessage());
    }

    private static scala.collection.immutable.List<Object> list(Object... items) {
        scala.collection.immutable.List<Object> list = List$.MODULE$.empty();
        for (int i = items.length - 1; i >= 0; i--) {
            list = list.$colon$colon(items[i]);
        }
        return list;
    }

    @Test
    void stringsAreQuotedOnlyIfTheyWouldBeReadAsSomethingElse() {
        for (String plain : List.of("buy", "put a=1, b=2", "add(3)", "{\"id\": 5}", "say \"hi\"", "5 apples", "größer",
                "Unknown", "Mode ON", "a.b", "[x", "'tis", "1.2.3")) {
            assertText(plain, plain);
        }
        for (String quoted : List.of("", "5", "5L", "true", "null", "client", "Mode", "Mode.ON", "Cancel", " a",
                "Place[item=1]", "Order(5)", "1.5", "NaN")) {
            assertText('"' + quoted + '"', quoted);
        }
        assertText("\"two\\nlines \\\\ \\\"quoted\\\" \\u0007\"", "two\nlines \\ \"quoted\" \u0007");
    }

    @Test
    void objectsShowTheirFields() {
        assertText("Place[item=2, note=\"x\"]", new Place(2, "x"));
        assertText("Place[item=0, note=null]", new Place(0, null));
        assertText("Cancel[]", new Cancel());
        assertText("Mode.OFF", Mode.OFF);
        assertTextOnly("Refund{id=8, mode=OFF}", new Refund(7, Mode.OFF));
        assertTextOnly("Tick", new Tick());
        assertText("akka.actor.Identify(5L)", new Identify(5L));
        assertText("akka.actor.PoisonPill$", PoisonPill.getInstance());
    }

    @Test
    void valuesIncludeTheirClassUnlessItIsDeclared() {
        assertText("Numbers[b=1, s=2, l=3, boxed=4, f=5.5, d=1.0E10, c=x, flag=true]",
                new Numbers((byte) 1, (short) 2, 3, 4L, 5.5f, 1e10, 'x', true));
        assertText("Times[timeout=PT2S, id=00000000-0000-0001-0000-000000000002, price=1.50, delay=\"10 seconds\"]",
                new Times(Duration.ofSeconds(2), new UUID(1, 2), new BigDecimal("1.50"),
                        FiniteDuration.apply(10, "seconds")));
        assertText("5", 5);
        assertText("-5L", -5L);
        assertText("Infinity", Double.POSITIVE_INFINITY);
        assertText("Any[value=1.5f]", new Any(1.5f));
        assertText("Any[value=Short[5]]", new Any((short) 5));
        assertText("Any[value=Character[\",\"]]", new Any(','));
        assertText("Any[value=Duration[PT2S]]", new Any(Duration.ofSeconds(2)));
        assertText("Any[value=Mode.ON]", new Any(Mode.ON));
    }

    @Test
    void collectionsWithoutAnOrderAreSorted() {
        Map<String, Place> places = new HashMap<>(Map.of("b", new Place(1, "x")));
        places.put("a", null);
        assertTextOnly("Lists[list=[1, 2], set=[OFF, ON], sorted=[9, 10], "
                + "map={\"a\"=null, \"b\"=Place[item=1, note=\"x\"]}, array=[[1], []]]",
                new Lists(List.of(1L, 2L), Set.of(Mode.ON, Mode.OFF), new TreeSet<>(Set.of(10, 9)), places,
                        new int[][] {{1}, {}}));
        assertText("Maybe[number=Optional[5], words=[\"b\", \"a\"]]",
                new Maybe(Optional.of(5L), new LinkedHashSet<>(List.of("b", "a"))));
        assertText("Maybe[number=Optional.empty, words=[\"a\", \"b\"]]",
                new Maybe(Optional.empty(), new HashSet<>(List.of("b", "a"))));
        assertText("Any[value=java.util.List[1, \"a\"]]", new Any(List.of(1, "a")));
        assertText("Any[value=java.util.Set[1]]", new Any(Set.of(1)));
        assertText("Any[value=java.util.Map{1=2L}]", new Any(Map.of(1, 2L)));
    }

    @Test
    void valuesOfScala() {
        assertText("Scala[option=Some(5), seq=List(\"a\", 1), map=Map(\"a\" -> 1)]",
                new Scala(new Some<>(5), list("a", 1), new Map1<>("a", 1L)));
        assertText("Scala[option=None, seq=List(), map=Map()]",
                new Scala(Option.empty(), list(), Map$.MODULE$.empty()));
        assertText("Tuple2(1,\"a\")", new Tuple2<>(1, "a"));
        assertText("Any[value=Set(1, 2, 3, 4, 5, 6)]",
                new Any(Set$.MODULE$.empty().$plus$plus(list(6, 2, 3, 1, 5, 4))));
    }

    @Test
    void actorReferencesStandForTheClient() {
        assertText("Ask[replyTo=client, typed=client]", new Ask(CLIENT, Adapter.toTyped(CLIENT)));
        assertText("Any[value=client]", new Any(CLIENT));
        assertText("Any[value=akka.actor.typed.ActorRef[client]]", new Any(Adapter.toTyped(CLIENT)));
    }

    @Test
    void fieldsAreReadWithAndWithoutTheirNames() {
        for (String text : List.of("Place(2,\"x\")", "Place[2, \"x\"]", "Place{note=\"x\", item=2}",
                " Place( 2 , note = \"x\" ) ", "dev.heddle.system.codec.Shop$Place[2, \"x\"]")) {
            assertEquals(new Place(2, "x"), read(text));
        }
    }

    @Test
    void invalidTexts() {
        assertInvalid("column 1: unknown class 'Plase' (known commands: Place, Cancel, Mode)", "Plase[item=2]");
        assertInvalid("column 11: unknown class 'x' (known commands: Place, Cancel, Mode); "
                + "a string needs double quotes", "Any[value=x]");
        assertInvalid("column 1: Place needs a value for note", "Place[item=2]");
        assertInvalid("column 15: Place has no field 'nte' (known fields: item, note)", "Place[item=2, nte=\"x\"]");
        assertInvalid("column 15: Place has no field 3 (known fields: item, note)", "Place[2, \"x\", 4]");
        assertInvalid("column 10: 'item' of Place is specified twice", "Place[2, item=3]");
        assertInvalid("column 12: expected Integer, but found x", "Place[item=x, \"x\"]");
        assertInvalid("column 7: expected Integer, but found null", "Place[null, \"x\"]");
        assertInvalid("column 10: expected a string in double quotes, but found x", "Place[2, x]");
        assertInvalid("column 1: Place rejected its arguments: item must not be negative", "Place[-1, \"x\"]");
        assertInvalid("column 10: unterminated string", "Place[2, \"x]");
        assertInvalid("column 13: expected ',' or ']'", "Place[2, \"x\"");
        assertInvalid("column 14: expected the end of the command, but found 'y'", "Place[2, \"\"] y");
        assertInvalid("column 10: a backslash must be followed by n, t, \\ or uXXXX; write \\\\ for a backslash",
                "Place[2, \"\\x\"]");
        assertInvalid("column 1: Mode has no constant 'ONN'", "Mode.ONN");
        assertInvalid("column 19: Mode has no constant 'ONN'", "Refund{id=1, mode=ONN}");
        assertInvalid("column 15: expected a value without a key", "Lists[list=[1=2]]");
    }

    @Test
    void commandsThatCouldNotBeReadBack() {
        String advice = " cannot be reconstructed from its fields; use a record, a case class or a static class";
        Runnable lambda = () -> {};
        class Local {
            final int hash = CommandTextTest.this.hashCode();
        }
        List<Object> endless = new ArrayList<>();
        endless.add(endless);
        assertRefused("Any.value: a lambda" + advice, new Any(lambda));
        assertRefused("Any.value: Any.value: Thread" + advice, new Any(new Any(Thread.currentThread())));
        assertRefused("CommandTextTest$1Local" + advice, new Local());
        assertRefused("Any.value: Shop$Refusal" + advice, new Any(new Shop.Refusal()));
        assertRefused("Any.value: int[] cannot be found by name; declare the field with this type, "
                + "or add the class to the scenario's commands", new Any(new int[0]));
        assertRefused("Shouted[word=\"a!\"] would be read as Shouted[word=\"a!!\"]; "
                + "its class must store its constructor arguments unchanged", new Shouted("a"));
        assertRefused("Any contains itself; use a command without cycles", new Any(endless));
    }

    @Test
    void aClassInTheUnnamedPackageIsFoundInsideACommandOfALibrary() throws ReflectiveOperationException {
        var constructor = Class.forName("WithoutPackage").getDeclaredConstructor();
        constructor.setAccessible(true);

        assertEquals("Some(WithoutPackage[])",
                textsFor(Some.class).write(new Some<>(constructor.newInstance())));
    }

    private static CommandText textsFor(Class<?> command) {
        return new CommandText(List.of(command), CommandTextTest.class.getClassLoader(), ActorClient.addresses());
    }
}
