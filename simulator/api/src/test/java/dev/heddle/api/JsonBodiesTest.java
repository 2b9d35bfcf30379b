package dev.heddle.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.heddle.harness.world.error.HookError;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;

class JsonBodiesTest {
    private record Order(int[] items, Optional<String> coupon, OptionalInt limit, Object extra) {}

    private static final class Delivery {
        final LocalDate date = LocalDate.of(2024, 2, 29);
        final List<DayOfWeek> days = List.of(DayOfWeek.MONDAY);
    }

    private static void assertWritten(String expected, Object body) {
        assertEquals(expected.replace('\'', '"'), JsonBodies.write(body));
    }

    @Test
    void writesArraysOptionalsAndRecords() {
        assertWritten("{'items':[1,2],'coupon':'<x>','limit':3,'extra':[true]}",
                new Order(new int[] {1, 2}, Optional.of("<x>"), OptionalInt.of(3), Set.of(Optional.of(true))));
        assertWritten("{'items':[],'coupon':null,'limit':null,'extra':null}",
                new Order(new int[0], Optional.empty(), OptionalInt.empty(), null));
    }

    @Test
    void writesFieldsAndSortsMaps() {
        assertWritten("{'a':{'date':'2024-02-29','days':['MONDAY']},'b':1.50}",
                Map.of("b", new BigDecimal("1.50"), "a", new Delivery()));
    }

    @Test
    void rejectsAnAnonymousClass() {
        assertThrows(HookError.class, () -> JsonBodies.write(new Object() {}));
    }

    @Test
    void readsNumbersAsTheirNarrowestType() {
        assertEquals(List.of(1, 3_000_000_000L, 1.5), new HttpReply(200, "[1, 3000000000, 1.5]").json());
    }

    /** A server that cuts a text to a length may send this, and the grammar of JSON allows it. */
    @Test
    void readsHalfOfASurrogatePair() {
        assertEquals(List.of("\ud83d"), new HttpReply(200, "[\"\\ud83d\"]").json());
    }

    @Test
    void rejectsABodyThatIsNotJson() {
        for (String body : List.of("", "ok", "{a:1}", "{} {}", "[True]", "[\"a\nb\"]")) {
            assertThrows(AssertionError.class, () -> new HttpReply(200, body).json(), body);
        }
    }

    @Test
    void sortsOnlySetsWithoutAnOrder() {
        assertWritten("['a','p']", new HashSet<>(List.of("p", "a")));
        assertWritten("['p','a']", new LinkedHashSet<>(List.of("p", "a")));
    }
}
