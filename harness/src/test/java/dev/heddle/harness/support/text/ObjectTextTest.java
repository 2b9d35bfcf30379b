package dev.heddle.harness.support.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ObjectTextTest {
    static class Store {
        private final int amount;

        Store(int amount) {
            this.amount = amount;
        }
    }

    static final class Named extends Store {
        static final String SHARED = "not shown";
        final transient String shortened = "nor this";
        final String name;

        Named(String name, int amount) {
            super(amount);
            this.name = name;
        }
    }

    static final class Tick {}

    enum Color {
        RED
    }

    record Left(Object item) {}

    record Custom(Object item) {
        @Override
        public String toString() {
            return "custom " + item;
        }
    }

    static final class Node {
        Object next;
    }

    /** A mutable bean that caches its hash code on first use. */
    static final class Bean {
        private int amount;
        private int hash;

        public void setAmount(int value) {
            amount = value;
        }

        @Override
        public int hashCode() {
            hash = hash == 0 ? 31 + amount : hash;
            return hash;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Bean bean && bean.amount == amount;
        }
    }

    private static void assertText(String expected, Object object) {
        assertEquals(expected, ObjectText.of(object));
    }

    private static boolean differ(Object before, Object after) {
        return ObjectText.differ(before, after, false);
    }

    @Test
    void fieldsAreShownIfThereIsNoToString() {
        assertText("Store{amount=2}", new Store(2));
        assertText("Named{amount=2, name=box}", new Named("box", 2));
        assertText("Tick", new Tick());
    }

    @Test
    void aToStringWinsUnlessItShowsAnIdentityHash() {
        assertText("custom 3", new Custom(3));
        assertText("Custom[item=Store{amount=2}]", new Custom(new Store(2)));
    }

    @Test
    void recordsKeepTheirDefaultFormat() {
        assertText(new Left(3).toString(), new Left(3));
        assertText("Left[item=Left[item=Store{amount=2}]]", new Left(new Left(new Store(2))));
    }

    @Test
    void valuesOfTheJdkHaveTheirOwnText() {
        assertText("Left[item=PT2S]", new Left(Duration.ofSeconds(2)));
        assertText("Left[item=RED]", new Left(Color.RED));
        assertText("Left[item=null]", new Left(null));
        assertText("Left[item=Optional[Tick]]", new Left(Optional.of(new Tick())));
        assertText("Left[item=Optional.empty]", new Left(Optional.empty()));
        assertText("Left[item=Future]", new Left(new CompletableFuture<>()));
    }

    @Test
    void collectionsAndArraysShowTheirElements() {
        assertText("[1, Store{amount=2}]", List.of(1, new Store(2)));
        assertText("[1, 2]", new int[] {1, 2});
        assertText("[[a], null]", new String[][] {{"a"}, null});
        Map<String, Object> inOrder = new LinkedHashMap<>(Map.of("b", new Tick()));
        inOrder.put("a", 1);
        assertText("{b=Tick, a=1}", inOrder);
    }

    @Test
    void setsAndMapsWithoutAnOrderAreSorted() {
        Set<Object> plain = new HashSet<>();
        Map<Object, Integer> keyed = new HashMap<>();
        for (int i = 9; i > 0; i--) {
            plain.add(new Store(i));
            keyed.put(new Store(i), i);
        }
        assertTrue(ObjectText.of(plain).startsWith("[Store{amount=1}, Store{amount=2}, Store{amount=3}"));
        assertTrue(ObjectText.of(keyed).startsWith("{Store{amount=1}=1, Store{amount=2}=2"));
        assertText("Left[item=[a, b, c, d]]", new Left(Set.of("d", "c", "b", "a")));
    }

    @Test
    void longAndDeepAndCyclicObjectsEndInAnEllipsis() {
        assertTrue(ObjectText.of(Collections.nCopies(1_000, "x")).endsWith("x, x, … 900 more]"));
        Object deep = "x";
        for (int i = 0; i < 100; i++) {
            deep = new Left(deep);
        }
        assertTrue(ObjectText.of(deep).contains("Left[item=…]"));
        Node node = new Node();
        node.next = Arrays.asList(node, node);
        assertText("Node{next=[…, …]}", node);
        List<Object> wide = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            wide.add(new ArrayList<>(Collections.nCopies(50, new Tick())));
        }
        assertTrue(ObjectText.of(wide).length() < 10_000);
    }

    @Test
    void immutableValuesAreNotCaptured() {
        for (Object constant : List.of(
                "text", 5, new Store(2), new Left(new Named("a", 1)), List.of(new Store(1)), Color.RED,
                Optional.of(List.of(1)))) {
            assertSame(constant, ObjectText.capture(constant));
        }
    }

    @Test
    void aCapturedStateKeepsItsText() {
        List<Object> items = new ArrayList<>(List.of(1));
        Object plain = new Left(items);
        Object custom = new Custom(items);
        Object before = ObjectText.capture(plain);
        Object customBefore = ObjectText.capture(custom);
        assertFalse(differ(before, ObjectText.capture(plain)));
        assertFalse(differ(customBefore, ObjectText.capture(custom)));
        items.add(2);
        assertText("Left[item=[1]]", before);
        assertText("custom [1]", customBefore);
        assertTrue(differ(before, ObjectText.capture(plain)));
        assertTrue(differ(customBefore, ObjectText.capture(custom)));
    }

    @Test
    void mapsAreCapturedWithTheirEntries() {
        Map<String, Object> counts = new HashMap<>(Map.of("b", new ArrayList<>(List.of(1)), "a", 2));
        Object before = ObjectText.capture(counts);
        Object within = ObjectText.capture(Map.of("c", counts));
        assertFalse(differ(before, ObjectText.capture(counts)));
        counts.put("a", 3);
        assertText("{a=2, b=[1]}", before);
        assertText("{c={a=2, b=[1]}}", within);
        assertTrue(differ(before, ObjectText.capture(counts)));
    }

    @Test
    void mutableJdkValueIsCapturedAsText() {
        AtomicInteger count = new AtomicInteger(1);
        StringBuilder text = new StringBuilder("a");
        Object before = ObjectText.capture(new Left(List.of(count, text)));
        count.set(2);
        text.append("b");
        assertText("Left[item=[1, a]]", before);
        assertText("Left[item=[2, ab]]", ObjectText.capture(new Left(List.of(count, text))));
    }

    @Test
    void aChangeInAThreadSafeObjectCountsOnlyWithoutSharedMemory() {
        AtomicLong count = new AtomicLong();
        Map<Integer, Object> cache = new ConcurrentHashMap<>();
        List<Object> plain = new ArrayList<>();
        Object message = new Pair(new Custom(List.of(count, cache)), plain);
        Object before = ObjectText.capture(message);

        count.incrementAndGet();
        for (int i = 0; i < 100; i++) {
            cache.put(i, Collections.nCopies(20, new int[0]));
        }
        assertFalse(ObjectText.differ(before, ObjectText.capture(message), true));
        cache.clear();
        assertTrue(ObjectText.differ(before, ObjectText.capture(message), false));

        plain.add(1);
        assertTrue(ObjectText.differ(before, ObjectText.capture(message), true));
    }

    @Test
    void lazilyCachedHashIsNotAChange() {
        Bean bean = new Bean();
        Object before = ObjectText.capture(bean);
        bean.hashCode();
        assertFalse(differ(before, ObjectText.capture(bean)));
        bean.setAmount(1);
        assertTrue(differ(before, ObjectText.capture(bean)));
    }

    /** Mimics the names that Scala gives to private fields read by a closure. */
    static final class Bank {
        int shop$Bank$$charged = 1;
        int paid$ = 2;
    }

    @Test
    void fieldsHaveTheirNamesInTheSource() {
        assertEquals("Bank{charged=1, paid$=2}", ObjectText.of(new Bank()));
        List<String> names = new ArrayList<>();
        ObjectText.fields(new Bank(), false, (name, value) -> names.add(name));
        assertEquals(List.of("charged", "paid$"), names);
    }

    @Test
    void largeSetsHaveTheSameTextInEveryOrder() {
        for (int size : List.of(60, 200)) {
            assertEquals(ObjectText.of(inHashOrder(size)), ObjectText.of(inHashOrder(size)));
            assertFalse(differ(
                    ObjectText.capture(inHashOrder(size)), ObjectText.capture(inHashOrder(size))));
        }
    }

    private static Set<Object> inHashOrder(int size) {
        Set<Object> arrays = new HashSet<>();
        for (int i = 0; i < size; i++) {
            arrays.add(Collections.nCopies(30, new int[] {i}).toArray());
        }
        return arrays;
    }

    @Test
    void dataWithAnAtSignIsNoIdentityHash() {
        assertEquals("Put[orderId@17, ann@abc.org]", StableText.of("Put[orderId@17, ann@abc.org]"));
        assertEquals("a.Cart [I a.cart", StableText.of("a.Cart@1f [I@7 a.cart@5e91993f"));
    }

    /** Shows its identity hash as Akka's kill switches and stream ports do. */
    static final class Switch {
        @Override
        public String toString() {
            return "Switch(" + hashCode() + ", " + Integer.toHexString(hashCode()) + ")";
        }
    }

    @Test
    void bareIdentityHashesAreReplacedButOtherNumbersStay() {
        assertText("Switch(1, 1)", new Switch());
        assertText("custom [1826771953, Switch(1, 1)]", new Custom(List.of(1826771953, new Switch())));
    }

    static final class Unreadable extends AbstractList<Object> {
        @Override
        public Object get(int index) {
            throw new IllegalStateException();
        }

        @Override
        public int size() {
            return 1;
        }
    }

    record Pair(Object first, Object second) {}

    @Test
    void aValueThatCannotBeReadLeavesTheRestOfTheText() {
        String text = "Pair[first=" + Unreadable.class.getName()
                + "{toString threw java.lang.IllegalStateException}, second=Tick]";
        assertText(text, new Pair(new Unreadable(), new Tick()));
        assertText(text, ObjectText.capture(new Pair(new Unreadable(), new Tick())));
    }
}
