package dev.heddle.api.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.support.text.Clause;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CachedComparisonTest {
    private static final KafkaRecord ORDER = new KafkaRecord("orders", 0, 0, null, "o1", Map.of());

    private final CachedComparison cache = new CachedComparison();
    private int comparisons;

    @Test
    void equalInputsAreComparedOnce() {
        assertEquals(compare(List.of(ORDER), List.of("o1")), compare(List.of(ORDER), List.of("o1")));
        assertEquals(1, comparisons);
    }

    @Test
    void aChangeOnEitherSideIsCompared() {
        List<String> values = new ArrayList<>();
        compare(List.of(), values);
        compare(List.of(ORDER), values);
        values.add("o1");
        compare(List.of(ORDER), values);

        assertEquals(3, comparisons);
    }

    @Test
    void mutableValuesAreAlwaysCompared() {
        List<?> values = List.of(new ArrayList<>());
        compare(List.of(ORDER), values);
        compare(List.of(ORDER), values);

        assertEquals(2, comparisons);
    }

    private Optional<Clause> compare(List<KafkaRecord> records, List<?> values) {
        return cache.get(records, values, () -> Optional.of(Clause.of("comparison %s", ++comparisons)));
    }
}
