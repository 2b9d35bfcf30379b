package dev.heddle.extensions.trials.outcome;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.heddle.harness.invariant.Leniency;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MasksTest {

    private static final FactSource ORDERS = new FactSource(FactSource.SourceKind.ROW, "orders");

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant END = START.plusSeconds(70);

    private static StartingState startingWith(List<Fact> facts) {
        return new StartingState(facts, List.of("POST /bids/7", "{\"bidderId\": 8}"), START, START);
    }

    private static List<Fact> rows(Map<?, ?>... rows) {
        return Stream.of(rows).flatMap(row -> Fact.ofDocument(ORDERS, row).stream()).toList();
    }

    private static Observation added(Map<?, ?>... rows) {
        return startingWith(List.of()).observe(rows(rows), List.of(), END);
    }

    private static List<String> clauses(Masks masks, Observation actual, Observation reference) {
        return masks.difference(actual, reference).clauses();
    }

    @Test
    void newIdsAndReadingsOfTheClockMayDifferEvenInsideTexts() {
        Observation one = added(Map.of("id", 7, "note", "order 7 of 2026-01-01T00:00:05Z",
                "key", "e385fb1c-a5aa-4ff9-933d-11d7393e5483"));
        Observation other = added(Map.of("id", 8, "note", "order 8 of 2026-01-01T00:01:06Z",
                "key", "0385fb1c-a5aa-4ff9-933d-11d7393e5480"));
        assertEquals(List.of(), clauses(Masks.BUILT_IN, one, other));
    }

    @Test
    void aDigitInsideARandomTokenIsNoId() {
        Observation one = added(Map.of("id", 1, "party", "Z8ZlZbrL8QrP1FnxXupP", "invoice", "CustomerInvoice0001"));
        Observation other = added(Map.of("id", 2, "party", "none", "invoice", "CustomerInvoice0002"));
        assertEquals(List.of("orders.party is \"Z8ZlZbrL8QrP1FnxXupP\", not \"none\""),
                clauses(Masks.BUILT_IN, one, other));
    }

    @Test
    void aDayOrMonthIsNoId() {
        Observation one = added(Map.of("id", 1, "due", "2026-09-01"));
        Observation other = added(Map.of("id", 2, "due", "2026-09-02"));
        assertEquals(List.of("orders.due is \"2026-09-01\", not \"2026-09-02\""), clauses(Masks.BUILT_IN, one, other));
    }

    @Test
    void idsFromBeforeTheRequestsAreCompared() {
        List<Fact> before = rows(Map.of("id", 1, "paid", false), Map.of("id", 2, "paid", false));
        StartingState start = startingWith(before);
        Observation first =
                start.observe(rows(Map.of("id", 1, "paid", true), Map.of("id", 2, "paid", false)), List.of(), END);
        Observation second =
                start.observe(rows(Map.of("id", 1, "paid", false), Map.of("id", 2, "paid", true)), List.of(), END);
        assertFalse(Masks.BUILT_IN.difference(first, second).isEmpty());
    }

    @Test
    void aFieldThatDiffersBetweenEqualRunsIsMaskedAndNamed() {
        Masks learned = Masks.BUILT_IN.learnFrom(
                added(Map.of("salt", "x", "cents", 5)), added(Map.of("salt", "y", "cents", 5)));
        assertEquals(List.of("orders.salt"), learned.names());
        assertEquals(List.of("orders.cents is 6, not 5"),
                clauses(learned, added(Map.of("salt", "z", "cents", 6)), added(Map.of("salt", "x", "cents", 5))));
    }

    @Test
    void anExtraRowIsNamedBeforeAChangedValue() {
        assertEquals(List.of("orders has the extra row {items=1}", "orders.items is 1, not 2"),
                clauses(Masks.BUILT_IN, added(Map.of("items", 1), Map.of("items", 1)), added(Map.of("items", 2))));
    }

    @Test
    void theOrderOfAListIsIgnored() {
        assertEquals(List.of(), clauses(Masks.BUILT_IN,
                added(Map.of("tags", List.of("a", "b"))), added(Map.of("tags", List.of("b", "a")))));
    }

    /** Returns two orders, of Ann and Bob, and a line for each. The numbers are the ids in that order. */
    private static Observation ordersWithLines(String column, int ann, int bob, int tea, int jam) {
        FactSource lines = new FactSource(FactSource.SourceKind.ROW, "lines");
        List<Fact> facts = new ArrayList<>();
        Map.of("ann", ann, "bob", bob).forEach((customer, id) -> facts
                .addAll(Fact.ofDocument(ORDERS, Map.of("id", id, "customer", customer), Set.of("id"))));
        Map.of("tea", tea, "jam", jam)
                .forEach((item, id) -> facts.addAll(Fact.ofDocument(lines, Map.of(column, id, "item", item))));
        return startingWith(List.of()).observe(facts, List.of(), END);
    }

    @ParameterizedTest
    @CsvSource({"order_id, 2, 1, 2, 1, true", "order_id, 1, 3, 1, 3, true", "order_id, 1, 2, 2, 2, false",
        "order_id, 1, 2, 2, 1, false", "parent_id, 1, 2, 2, 1, false"})
    void newIdsMustBeRenamedConsistently(String column, int ann, int bob, int tea, int jam, boolean isEqual) {
        assertEquals(isEqual, Masks.BUILT_IN
                .difference(ordersWithLines(column, ann, bob, tea, jam), ordersWithLines(column, 1, 2, 1, 2))
                .isEmpty());
    }

    @Test
    void aWrongLinkIsShownWithNumberedIds() {
        assertEquals(List.of("lines.order_id is <new id 2>, not <new id 1>"), clauses(Masks.BUILT_IN,
                ordersWithLines("order_id", 7, 8, 8, 8), ordersWithLines("order_id", 7, 8, 7, 8)));
    }

    @Test
    void aFieldThatDoesNotFollowTheSequenceIsNoLink() {
        Observation serial = ordersWithLines("batch_id", 1, 2, 1, 2);
        Masks learned = Masks.BUILT_IN.learnLinksFrom(serial, ordersWithLines("batch_id", 101, 102, 1, 2));

        assertEquals(List.of(), clauses(learned, ordersWithLines("batch_id", 1, 2, 2, 1), serial));
    }

    @Test
    void oneColumnMayHaveTheIdsOfSeveralTables() {
        IntFunction<Observation> audit = payment -> added(Map.of("by", "ann", "type", "order", "entity_id", 1),
                Map.of("by", "bob", "type", "order", "entity_id", 2),
                Map.of("by", "ann", "type", "payment", "entity_id", payment),
                Map.of("by", "bob", "type", "payment", "entity_id", 3 - payment));

        assertEquals(List.of(), clauses(Masks.BUILT_IN, audit.apply(2), audit.apply(1)));
    }

    @Test
    void anIdThatTheRequestsSupplyIsNotRenamed() {
        assertEquals(List.of("orders.winnerId is 7, not 8"),
                clauses(Masks.BUILT_IN, added(Map.of("winnerId", 7)), added(Map.of("winnerId", 8))));
        assertEquals(List.of(), clauses(Masks.BUILT_IN, added(Map.of("batchId", 5)), added(Map.of("batchId", 6))));
    }

    @Test
    void aRandomIdMustNotBeGivenTwice() {
        String one = "e385fb1c-a5aa-4ff9-933d-11d7393e5483";
        String other = "0385fb1c-a5aa-4ff9-933d-11d7393e5480";
        assertFalse(Masks.BUILT_IN.difference(added(Map.of("by", "ann", "key", one), Map.of("by", "bob", "key", one)),
                added(Map.of("by", "ann", "key", one), Map.of("by", "bob", "key", other))).isEmpty());
    }

    @Test
    void anElementMustBeInTheListOfItsOwnRecord() {
        BiFunction<String, String, Observation> carts = (ann, bob) -> added(
                Map.of("by", "ann", "items", List.of(ann)), Map.of("by", "bob", "items", List.of(bob)));

        assertFalse(Masks.BUILT_IN.difference(carts.apply("jam", "tea"), carts.apply("tea", "jam")).isEmpty());
    }

    @Test
    void aTimeThatDoesNotMoveWithTheClockIsCompared() {
        Observation serial = added(Map.of("until", "2031-01-01 00:01"));

        assertEquals(List.of("orders.until is \"2031-01-01 00:00\", not \"2031-01-01 00:01\""),
                clauses(Masks.BUILT_IN.learnFrom(serial, serial), added(Map.of("until", "2031-01-01 00:00")), serial));
    }

    @ParameterizedTest
    @CsvSource({"2026-03-02T00:00:05Z, 2026-03-02T00:01:06Z, 2026-03-02T00:00:04.5+00, 2026-01-31T00:00:05Z",
        "1772409605000, 1772409666000, 1772409604500, 1769817605000"})
    void aTimeThatMovesIsComparedByItsDistanceFromTheClock(String serial, String shifted, String close, String far) {
        Function<String, Observation> until = time -> added(Map.of("until", time));
        Masks learned = Masks.BUILT_IN.learnFrom(until.apply(serial), until.apply(shifted));

        assertEquals(List.of(Leniency.Rule.MOVING_TIME.of("orders.until")), learned.leniencies());
        assertEquals(List.of(), clauses(learned, until.apply(close), until.apply(serial)));
        assertEquals(1, clauses(learned, until.apply(far), until.apply(serial)).size());
    }

    @Test
    void theMaskForOneAttributeLeavesTheOthers() {
        BiFunction<String, Integer, Observation> queue = (nonce, size) -> added(Map.of("attributes",
                List.of(Map.of("Name", "nonce", "Value", nonce), Map.of("Name", "size", "Value", size))));
        Masks learned = Masks.BUILT_IN.learnFrom(queue.apply("x", 0), queue.apply("y", 0));

        assertEquals(List.of("orders.attributes.size is 3, not 0"),
                clauses(learned, queue.apply("z", 3), queue.apply("x", 0)));
    }

    @Test
    void theDigestTellsDifferencesApartThatLookAlike() {
        Function<String, OutcomeDiff> ending =
                end -> Masks.BUILT_IN.difference(added(Map.of("note", "a".repeat(80) + end)),
                        added(Map.of("note", "")));

        assertEquals(ending.apply("x").clauses(), ending.apply("y").clauses());
        assertNotEquals(ending.apply("x").digest(), ending.apply("y").digest());
    }

    @Test
    void secretsThatDifferAreNotShown() {
        assertEquals(List.of("orders.password has another value"), clauses(Masks.BUILT_IN,
                added(Map.of("password", "first secret")), added(Map.of("password", "second secret"))));
    }
}
