package dev.heddle.api.kafka;

import dev.heddle.harness.support.text.Clause;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

/** The result of comparing a topic's records with other values. It is reused until either side changes. */
final class CachedComparison {
    private static final Set<Class<?>> IMMUTABLE =
            Set.of(String.class, Integer.class, Long.class, UUID.class, KafkaRecord.class);

    private List<KafkaRecord> lastRecords;
    /** The values that were last compared, or null if they may have changed in place. */
    private List<?> lastValues;
    private Optional<Clause> result = Optional.empty();

    /**
     * Returns the violation message, if any.
     *
     * @param records an immutable list
     * @param comparison computes the result from the records and the values alone
     */
    Optional<Clause> get(List<KafkaRecord> records, Collection<?> values, Supplier<Optional<Clause>> comparison) {
        List<?> copy = new ArrayList<>(values);
        if (!records.equals(lastRecords) || !copy.equals(lastValues)) {
            result = comparison.get();
            lastRecords = records;
            lastValues = copy.stream().allMatch(one -> one == null || IMMUTABLE.contains(one.getClass())) ? copy : null;
        }
        return result;
    }
}
