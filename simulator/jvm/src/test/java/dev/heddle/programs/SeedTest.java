package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.transcript;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.heddle.jvm.testing.Rewritten;
import dev.heddle.jvm.testing.Simulation;
import dev.heddle.jvm.testing.Simulation.Program;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.Security;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.ToIntFunction;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Everything that differs between two runs of a real JVM follows from the seed. */
@ExtendWith(Rewritten.class)
class SeedTest {
    private enum Color {
        RED, GREEN, BLUE
    }

    private record Pair(Object first, Color second) {}

    private static final class Item {
        final int number;

        Item(int number) {
            this.number = number;
        }

        @Override
        public String toString() {
            return String.valueOf(number);
        }
    }

    private static List<Item> items() {
        return IntStream.range(0, 8).mapToObj(Item::new).toList();
    }

    private static void assertFollowsSeed(Program program) {
        List<String> transcripts = new Simulation(program).transcripts(1, 2, 3, 4, 1, 2, 3, 4);
        assertEquals(transcripts.subList(0, 4), transcripts.subList(4, 8));
        assertEquals(transcripts.get(2), new Simulation(program).transcripts(3).get(0));
        assertNotEquals(1, Set.copyOf(transcripts).size(), transcripts.get(0));
    }

    @Test
    void theOrderOfHashedCollections() {
        assertFollowsSeed(() -> note(new HashSet<>(items())));
        assertFollowsSeed(() -> note(items().stream().collect(Collectors.toConcurrentMap(item -> item, item -> 0))));
        assertFollowsSeed(() -> {
            Set<Item> set = Collections.newSetFromMap(new IdentityHashMap<>());
            set.addAll(items());
            note(set);
        });
    }

    @Test
    void theOrderOfSetOfAndMapOf() {
        assertFollowsSeed(() -> note(Set.of("a", "b", "c", "d", "e")));
        assertFollowsSeed(() -> note(Map.of("a", 1, "b", 2, "c", 3, "d", 4)));
    }

    @Test
    void everyWayToAskForAnIdentityHash() {
        List<ToIntFunction<Item>> ways = List.of(
                item -> item.hashCode(), item -> System.identityHashCode(item), Object::hashCode, Item::hashCode,
                System::identityHashCode, Objects::hash, item -> Optional.of(item).hashCode(),
                item -> new Pair(item, Color.RED).hashCode(), item -> List.of(item).hashCode(),
                item -> Map.entry(item, 1).hashCode(), item -> new AbstractMap.SimpleEntry<>(item, 1).hashCode(),
                item -> new int[0].hashCode(), item -> {
                    synchronized (item) {
                        return item.hashCode();
                    }
                }, item -> {
                    int[] hash = new int[1];
                    Thread thread = new Thread(() -> hash[0] = Thread.currentThread().hashCode());
                    thread.start();
                    Simulation.unchecked(thread::join).run();
                    return hash[0];
                });
        for (ToIntFunction<Item> way : ways) {
            assertFollowsSeed(() -> note(ways.indexOf(way) + ": " + items().stream().mapToInt(way).sum()));
        }
    }

    @Test
    void theHashesOfEnumsAndClassesFollowFromTheirNames() {
        assertEquals("1651682815 1339641284",
                transcript(() -> note(Color.GREEN.hashCode() + " " + Item.class.hashCode())));
    }

    @Test
    void randomNumbersWithoutASeed() {
        assertFollowsSeed(() -> note(new Random().nextLong()));
        assertFollowsSeed(() -> note(new Random().nextGaussian()));
        assertFollowsSeed(() -> note(Math.random()));
        assertFollowsSeed(() -> note(ThreadLocalRandom.current().nextInt(1_000_000)));
        assertFollowsSeed(() -> note(new SplittableRandom().nextLong()));
        assertFollowsSeed(() -> note(new SecureRandom().nextLong()));
        assertFollowsSeed(() -> note(UUID.randomUUID().getLeastSignificantBits()));
        assertFollowsSeed(() -> {
            List<Item> items = new ArrayList<>(items());
            Collections.shuffle(items);
            note(items);
        });
    }

    @Test
    void everyNamedGenerator() {
        RandomGeneratorFactory.all().forEach(factory -> assertFollowsSeed(() -> note(factory.create().nextLong())));
    }

    @Test
    void everySecureAlgorithm() {
        for (String algorithm : Security.getAlgorithms("SecureRandom")) {
            assertFollowsSeed(() -> {
                SecureRandom random = SecureRandom.getInstance(algorithm);
                random.setSeed(42);
                note(random.nextLong() + " " + random.generateSeed(1)[0]);
                note(SecureRandom.getInstance(algorithm).nextLong());
            });
        }
        assertFollowsSeed(() -> {
            SecureRandom random = SecureRandom.getInstance("DRBG");
            random.setSeed(42);
            random.reseed();
            note(random.nextLong());
        });
    }

    /** Saved schedules depend on these values. */
    @Test
    void unseededGeneratorsKeepTheirValues() {
        assertEquals(List.of("812 889", "54 259 71", "ccc34dc3-3922-4c07-929d-582bae84914d"), new Simulation(() -> {
            note(new Random().nextInt(1000) + " " + ThreadLocalRandom.current().nextInt(1000));
            note(new SecureRandom().nextInt(1000) + " " + SecureRandom.getInstance("SHA1PRNG").nextInt(1000) + " "
                    + SecureRandom.getInstance("DRBG").nextInt(1000));
            note(UUID.randomUUID());
        }).transcripts(1).getFirst().lines().toList());
    }

    @Test
    void aGeneratorWithASeedIsLeftAlone() {
        assertEquals(String.valueOf(new Random(7).nextLong()), transcript(() -> note(new Random(7).nextLong())));
    }

    @Test
    void aSecureGeneratorWithASeedIsLeftAlone() throws Exception {
        assertEquals(String.valueOf(firstOfSeededSha1()), transcript(() -> note(firstOfSeededSha1())));
    }

    private static long firstOfSeededSha1() throws GeneralSecurityException {
        SecureRandom random = SecureRandom.getInstance("SHA1PRNG");
        random.setSeed(7);
        return random.nextLong();
    }
}
