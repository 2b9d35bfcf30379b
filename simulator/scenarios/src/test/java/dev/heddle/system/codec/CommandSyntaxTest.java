package dev.heddle.system.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the text of commands without an actor library. The adapter tests Scala's values and actor references. */
class CommandSyntaxTest {
    private static final ClassLoader LOADER = CommandSyntaxTest.class.getClassLoader();

    private final CommandText texts = new CommandText(List.of(Order.class), LOADER, Addresses.NONE);

    enum Size {
        SMALL, LARGE
    }

    record Order(int count, Size size) {}

    record Box(Object content) {}

    record Stock(Map<String, Long> counts, List<Boolean> flags) {}

    record Positive(int value) {
        Positive {
            if (value <= 0) {
                throw new IllegalArgumentException("not positive");
            }
        }
    }

    private Object read(String text) {
        return texts.read(text, type -> null);
    }

    private void assertRoundTrip(String text, Object command) {
        assertEquals(text, texts.write(command));
        assertEquals(command, read(text));
    }

    @Test
    void aNumberKeepsItsClassWithoutADeclaration() {
        assertRoundTrip("Box[content=5]", new Box(5));
        assertRoundTrip("Box[content=5L]", new Box(5L));
        assertRoundTrip("Box[content=5.0f]", new Box(5f));
        assertRoundTrip("Box[content=-Infinity]", new Box(Double.NEGATIVE_INFINITY));
        assertRoundTrip("Box[content=Short[5]]", new Box((short) 5));
    }

    @Test
    void aDeclaredTypeIsNotRepeated() {
        assertRoundTrip("Order[count=2, size=LARGE]", new Order(2, Size.LARGE));
        assertRoundTrip("Box[content=Size.LARGE]", new Box(Size.LARGE));
        assertRoundTrip("Stock[counts={\"a\"=1}, flags=[true]]", new Stock(Map.of("a", 1L), List.of(true)));
    }

    @Test
    void onlyASetWithoutAnOrderIsSorted() {
        assertRoundTrip("java.util.Set[1, 2, 3]", Set.of(3, 1, 2));
        assertRoundTrip("java.util.Set[3, 1, 2]", new LinkedHashSet<>(List.of(3, 1, 2)));
        assertRoundTrip("java.util.List[3, 1, 2]", List.of(3, 1, 2));
    }

    @ParameterizedTest
    @ValueSource(strings = {"buy", "buy 2", "GET /orders[1]", "order[1]", "9999999999", "{\"json\": 1}"})
    void aStringThatCannotBeMisreadHasNoQuotes(String command) {
        assertRoundTrip(command, command);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " buy", "5", "true", "null", "client", "Order", "Size.LARGE", "Unknown[1]"})
    void anyOtherStringHasQuotes(String command) {
        assertRoundTrip('"' + command + '"', command);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ends with \\", "\\\"", "two\nlines", "a, b]", "null"})
    void aStringWithinAnObjectSurvivesOnOneLine(String content) {
        String text = texts.write(new Box(content));
        assertEquals(1, text.lines().count());
        assertEquals(new Box(content), read(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Order(2,SMALL)", "Order{size = SMALL, count = 2}", "Order[2, size -> Size.SMALL]"})
    void aPersonMayUseAnyBracketsAndOmitNames(String text) {
        assertEquals(new Order(2, Size.SMALL), read(text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Order[2]                | column 1: Order needs a value for size
            Order[2, SMALL, 3]      | column 17: Order has no field 3 (known fields: count, size)
            Order[colour=2]         | column 7: Order has no field 'colour' (known fields: count, size)
            Order[2, count=3]       | column 10: 'count' of Order is specified twice
            Order[null, SMALL]      | column 7: expected Integer, but found null
            Order[2, HUGE]          | column 10: Size has no constant 'HUGE'
            Order[2 SMALL]          | column 9: expected ',' or ']', but found 'SMALL]'
            Stock[{1}, []]          | column 8: expected key=value
            Stock[{a=1}, []]        | column 8: expected a string in double quotes, but found a
            Stock[{}, [1=true]]     | column 14: expected a value without a key
            Stock[{}, [yes]]        | column 12: expected Boolean, but found yes
            Box["open]              | column 5: unterminated string
            Positive[0]             | column 1: Positive rejected its arguments: not positive
            """)
    void anErrorNamesItsColumn(String text, String message) {
        assertEquals(message, assertThrows(IllegalArgumentException.class, () -> read(text)).getMessage());
    }

    @Test
    void theCheckSeesOnlyTheClassesThatTheTextChooses() {
        List<Class<?>> checked = new ArrayList<>();
        texts.checking(checked::add).read("Box[java.util.List[Duration[PT1S], Order[1, SMALL]]]", type -> null);
        assertEquals(List.of(Box.class, Order.class), checked);
    }

    @Test
    void aRejectedClassIsNotInstantiated() {
        CommandText strict = texts.checking(type -> {
            throw new IllegalArgumentException("not allowed");
        });
        assertEquals("column 1: not allowed",
                assertThrows(IllegalArgumentException.class, () -> strict.read("Positive[0]", type -> null))
                        .getMessage());
    }
}
