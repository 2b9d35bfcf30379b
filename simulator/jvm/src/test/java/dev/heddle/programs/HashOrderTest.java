package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.transcript;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.jvm.testing.Rewritten;
import dev.heddle.jvm.testing.Simulation;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The order of the JDK's classes in hash tables does not depend on the JVM's class archive. */
@ExtendWith(Rewritten.class)
class HashOrderTest {
    private static List<Class<?>> classes() {
        return List.of(String.class, Long.class, int.class, UUID.class, Duration.class, List.class, Map.class,
                Optional.class, BigDecimal.class, Object[].class);
    }

    private static List<Supplier<Map<Class<?>, Integer>>> tables() {
        return List.of(HashMap::new, LinkedHashMap::new, ConcurrentHashMap::new, WeakHashMap::new,
                IdentityHashMap::new);
    }

    private static Map<Class<?>, Integer> filled(Map<Class<?>, Integer> table) {
        classes().forEach(type -> table.put(type, classes().indexOf(type)));
        return table;
    }

    private static String order(Set<Class<?>> keys) {
        return keys.stream().map(type -> "" + classes().indexOf(type)).collect(Collectors.joining());
    }

    @Test
    void theOrderFollowsFromTheNames() {
        assertEquals("4901372568 4901372568 0123456789 4901372568 6439087521 7429018536", transcript(() -> {
            note(order(new HashSet<>(classes())));
            tables().forEach(table -> note(order(filled(table.get()).keySet())));
        }).replace('\n', ' '));
    }

    @Test
    void theOrderOfSetOfAndMapOfFollowsFromTheNamesAndTheSeed() {
        assertEquals("1972305648 1972305648", new Simulation(() -> {
            note(order(Set.copyOf(classes())));
            note(order(Map.copyOf(filled(new HashMap<>())).keySet()));
        }).transcripts(1).getFirst().replace('\n', ' '));
    }

    @Test
    void aTableFindsItsKeysWhereverItWasFilled() throws Exception {
        for (Supplier<Map<Class<?>, Integer>> factory : tables()) {
            Map<Class<?>, Integer> fromOutside = filled(factory.get());
            List<Map<Class<?>, Integer>> fromInside = new ArrayList<>();
            assertEquals("", String.join("", new Simulation(() -> {
                assertFindsKeys(fromOutside);
                assertFindsKeys(filled(factory.get()));
                fromInside.add(filled(factory.get()));
            }).transcripts(1)));
            assertFindsKeys(fromInside.getFirst());
        }
    }

    /** Uses each way to look a key up, which empties the table. */
    private static void assertFindsKeys(Map<Class<?>, Integer> table) throws Exception {
        for (Map<?, ?> copy : copiesOf(table)) {
            assertTrue(copy.keySet().containsAll(classes()));
        }
        assertEquals(0, table.putIfAbsent(String.class, 1));
        assertEquals(0, table.computeIfAbsent(String.class, _ -> 1));
        assertEquals(1, table.computeIfPresent(String.class, (_, old) -> old + 1));
        assertEquals(2, table.compute(String.class, (_, old) -> old + 1));
        assertEquals(3, table.merge(String.class, 1, Integer::sum));
        assertEquals(3, table.replace(String.class, 0));
        assertTrue(table.remove(String.class, 0));
        assertTrue(table.keySet().remove(Long.class));
        assertTrue(table.entrySet().remove(Map.entry(int.class, 2)));
        assertTrue(table.keySet().removeIf(type -> type == UUID.class || type == List.class));
        assertFalse(table.containsKey(UUID.class));
        for (Class<?> type : List.copyOf(table.keySet())) {
            assertEquals(classes().indexOf(type), table.remove(type));
        }
        assertEquals(0, table.size());
    }

    private static List<Map<?, ?>> copiesOf(Map<Class<?>, Integer> table) throws Exception {
        List<Map<?, ?>> copies = new ArrayList<>(List.of(table, Map.copyOf(table)));
        if (table instanceof Cloneable) {
            copies.add((Map<?, ?>) table.getClass().getMethod("clone").invoke(table));
        }
        if (table instanceof Serializable) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
                out.writeObject(table);
            }
            try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
                copies.add((Map<?, ?>) in.readObject());
            }
        }
        return copies;
    }
}
