package dev.heddle.report.explanation;

import dev.heddle.harness.world.World;
import dev.heddle.harness.world.log.HeapInspector.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The values that a party holds at one moment.
 *
 * @param byPath the values by their paths and keys, nearest first. The elements of a collection share a path.
 */
record Snapshot(String party, Map<String, Map<String, Value>> byPath) {
    /** Returns a snapshot of each party that is running in one of the given roles. */
    static List<Snapshot> ofRoles(World world, Set<String> roles) {
        return Parties.inRoles(world, roles).stream()
                .map(party -> of(party, world.log().heap().valuesOf(party, Optional.empty())))
                .filter(snapshot -> !snapshot.byPath.isEmpty()).toList();
    }

    static Snapshot of(String party, List<Value> values) {
        Map<String, Map<String, Value>> byPath = new LinkedHashMap<>();
        values.forEach(
                value -> byPath.computeIfAbsent(value.path(), any -> new LinkedHashMap<>()).put(value.key(), value));
        return new Snapshot(party, byPath);
    }

    String role() {
        return Parties.roleOf(party);
    }

    Stream<Value> values() {
        return byPath.values().stream().flatMap(values -> values.values().stream());
    }

    Map<String, Value> at(String path) {
        return byPath.getOrDefault(path, Map.of());
    }

    /** Returns true if a value may be in the part of a collection that was not read. */
    boolean mayHide(Value value) {
        int element = value.path().lastIndexOf("[]");
        return element >= 0 && at(value.path().substring(0, element + 2)).containsKey(Value.MORE);
    }

    boolean holds(Value value) {
        return at(value.path()).containsKey(value.key());
    }
}
