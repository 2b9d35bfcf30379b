package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.start;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.jvm.testing.Rewritten;
import dev.heddle.jvm.testing.Simulation;
import java.text.SimpleDateFormat;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Two threads in one object that is not thread-safe are a race, and nothing else is. */
@ExtendWith(Rewritten.class)
@Tag("long")
class DataRaceTest {

    private static final int SEEDS = 60;

    private static <T> Set<String> races(Supplier<T> factory, Consumer<T> one, Consumer<T> other) {
        return new Simulation(() -> {
            T shared = factory.get();
            start("a", () -> IntStream.range(0, 3).forEach(round -> one.accept(shared)));
            start("b", () -> IntStream.range(0, 3).forEach(round -> other.accept(shared)));
        }).withPreemptions().distinctTranscripts(SEEDS).stream().flatMap(String::lines)
                .filter(line -> line.startsWith("data race"))
                .map(line -> line.replaceAll("DataRaceTest.java:\\d+", "_"))
                .collect(Collectors.toSet());
    }

    private static void expect(String part, Set<String> races) {
        assertTrue(races.stream().anyMatch(race -> race.contains(part)), part + " in " + races);
    }

    @Test
    void aRaceNamesBothPlacesAndTheOrigin() {
        expect("data race on a HashMap (created at _): n1/a calls put at _, while n1/b calls get at _",
                races(() -> new HashMap<Object, Object>(), map -> map.put(new Object(), 1), map -> map.get(1)));
    }

    @Test
    void iteratorsViewsAndCopiesStandForTheirCollection() {
        Supplier<Set<Object>> set = () -> new HashSet<>(Set.of(1));
        Consumer<Set<Object>> add = own -> own.add(new Object());
        expect("calls next", races(set, add, own -> own.iterator().next()));
        expect("calls contains", races(set, add, own -> Collections.unmodifiableSet(own).contains(1)));
        expect("reads all of it", races(set, add, own -> new ArrayList<>(own)));
    }

    @Test
    void aMethodReferenceIsAnAccess() {
        Consumer<List<Object>> add = list -> Optional.of(1).ifPresent(list::add);
        expect("an ArrayList (created at _): n1/a calls add at _", races(ArrayList::new, add, add));
    }

    @Test
    void buildersFormatsAndCachesAreNotThreadSafe() {
        expect("a StringBuilder", races(StringBuilder::new, text -> text.append(1), text -> text.append(2)));
        Consumer<SimpleDateFormat> format = own -> own.format(new Date(0));
        expect("a SimpleDateFormat", races(() -> new SimpleDateFormat("y"), format, format));
        expect("a LinkedHashMap", races(() -> {
            Map<Integer, Integer> cache = new LinkedHashMap<>(4, 1, true);
            cache.putAll(Map.of(1, 1, 2, 2));
            return cache;
        }, cache -> cache.get(1), cache -> cache.get(2)));
    }

    @Test
    void threadSafeCollectionsHaveNoRace() {
        Consumer<Map<Object, Object>> put = map -> map.put(new Object(), 1);
        assertEquals(Set.of(), races(ConcurrentHashMap::new, put, put));
        assertEquals(Set.of(), races(() -> Collections.synchronizedMap(new HashMap<>()), put, put));
        assertEquals(Set.of(), races(LockedMap::new, put, put));
    }

    @SuppressWarnings("serial")
    private static final class LockedMap extends HashMap<Object, Object> {

        @Override
        public synchronized Object put(Object key, Object value) {
            return super.put(key, value);
        }
    }

    private record Guarded(List<Object> list, Semaphore permit, Map<Object, Object> bins) {

        Guarded() {
            this(new ArrayList<>(), new Semaphore(1), new ConcurrentHashMap<>());
        }

        synchronized void byMonitor() {
            list.add(1);
        }

        void bySemaphore() {
            permit.acquireUninterruptibly();
            list.add(1);
            permit.release();
        }

        void byLockOfTheJdk() {
            bins.compute(1, (key, value) -> list.add(1));
        }
    }

    @Test
    void anyKindOfLockPreventsARaceIfBothThreadsUseIt() {
        List.<Consumer<Guarded>>of(Guarded::byMonitor, Guarded::bySemaphore, Guarded::byLockOfTheJdk)
                .forEach(add -> assertEquals(Set.of(), races(Guarded::new, add, add)));
        expect("calls add", races(Guarded::new, Guarded::byMonitor, Guarded::bySemaphore));
    }

    @Test
    void callsThatLeaveTheStructureAloneHaveNoRace() {
        Supplier<Map<Integer, Integer>> map = () -> new HashMap<>(Map.of(1, 1, 2, 2));
        assertEquals(Set.of(), races(map, own -> own.put(1, 3), own -> own.put(2, 3)));
        assertEquals(Set.of(), races(map, own -> own.computeIfAbsent(1, key -> 3), own -> own.remove(3)));
        assertEquals(Set.of(), races(() -> new ArrayList<>(List.of(1, 2)), own -> own.set(0, 3), own -> own.set(1, 3)));
        expect("calls merge", races(map, own -> own.merge(1, 1, Integer::sum), own -> own.merge(1, 1, Integer::sum)));
    }

    @Test
    void aLookAtTheSizeDoesNotHideTheNextAccess() {
        Consumer<List<Object>> add = list -> list.add(list.size());
        expect("calls add at _, while n1/b calls add", races(ArrayList::new, add, add));
    }

    @Test
    void methodsThatGoThroughACollectionAreAccesses() {
        Supplier<List<Integer>> list = () -> new ArrayList<>(List.of(2, 1));
        expect("calls sort", races(list, own -> Collections.sort(own), own -> own.get(0)));
        expect("calls removeIf", races(list, own -> own.removeIf(item -> item > 1), own -> own.stream()));
        expect("reads all of it", races(list, own -> own.add(3), own -> note("it has " + own)));
        expect("reads all of it", races(list, own -> own.add(3), own -> new HashSet<>().addAll(own)));
    }

    @Test
    void aSynchronizedCollectionNeedsItsLockForIterating() {
        Supplier<List<Integer>> list = () -> Collections.synchronizedList(new ArrayList<>(List.of(1)));
        expect("calls stream", races(list, own -> own.add(2), own -> own.stream()));
        assertEquals(Set.of(), races(list, own -> own.add(2), own -> Collections.unmodifiableList(own).get(0)));
        assertEquals(Set.of(), races(list, own -> own.add(2), own -> {
            synchronized (own) {
                own.iterator().next();
            }
        }));
    }

    @SuppressWarnings("serial")
    private static final class Names extends ArrayList<String> {}

    @Test
    void aSubclassOfACollectionAndABitSetAreNotThreadSafe() {
        expect("an ArrayList (created", races(() -> new Names(), own -> own.add("a"), own -> own.add("b")));
        expect("a BitSet", races(BitSet::new, own -> own.set(1), own -> own.set(2)));
    }

    @Test
    void aLookAtTheSizeMayBeIntended() {
        assertEquals(Set.of(), races(() -> new ArrayList<Object>(), list -> list.add(1), List::size));
    }

    private static final class EscapesEarly {

        int limit;

        EscapesEarly() {
            start("reader", () -> note(limit));
            limit = 7;
        }
    }

    @Test
    void aConstructorCanBePreempted() {
        assertEquals(Set.of("0", "7"),
                new Simulation(() -> start("a", EscapesEarly::new)).withPreemptions().distinctTranscripts(1_500));
    }

    @Test
    void anyElementOfAnArrayCanLoseAnUpdate() {
        assertEquals(Set.of("1", "2"), new Simulation(() -> {
            int[] counts = new int[3];
            for (Thread thread : List.of(start("a", () -> counts[2]++), start("b", () -> counts[2]++))) {
                thread.join();
            }
            note(counts[2]);
        }).withPreemptions().distinctTranscripts(300));
    }

    @Test
    void notifyWakesAnyWaiter() {
        assertEquals(Set.of("first", "second"), new Simulation(() -> {
            Object lock = new Object();
            for (String name : List.of("first", "second")) {
                start(name, () -> {
                    synchronized (lock) {
                        lock.wait();
                    }
                    note(name);
                });
                Thread.sleep(1_000);
            }
            synchronized (lock) {
                lock.notify();
            }
        }).distinctTranscripts(SEEDS));
    }
}
