package dev.heddle.api.kafka;

import dev.heddle.api.Property;
import dev.heddle.api.States;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.invariants.GeneralInvariants;
import dev.heddle.system.definition.Definition;
import dev.heddle.system.property.DefinedProperty;
import dev.heddle.system.property.FinalStateMonitor;
import dev.heddle.system.property.ReadStates;
import dev.heddle.system.property.StateProperty;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A factory for properties that look for an offending record. A property that has seen no record counts as not checked.
 */
final class RecordCheck {
    private RecordCheck() {}

    /** An invariant wrapper that reports the likely reason if it was never checked. */
    private record OfRecords(Invariant checks) implements Invariant {
        @Override
        public String id() {
            return checks.id();
        }

        @Override
        public Monitor newMonitor() {
            return checks.newMonitor();
        }

        @Override
        public String needs() {
            return "records in its topic that the application has handled; check the topic's name and the values";
        }
    }

    /**
     * Returns a property that must hold some time after all faults have ended.
     *
     * @param holds returns the {@linkplain ReadStates#verdict verdict}; each execution has its own cache
     */
    static Property eventually(String id, Duration within, BiPredicate<ReadStates, CachedComparison> holds) {
        return DefinedProperty.within(within, scenario -> new OfRecords(
                GeneralInvariants.eventually(id, () -> newMonitor(id, scenario, holds))));
    }

    private static FinalStateMonitor newMonitor(
            String id, Definition scenario, BiPredicate<ReadStates, CachedComparison> holds) {
        // The cache only saves time, so the property need not see the states before the recovery phase.
        boolean hasMonitorState = false;
        return new FinalStateMonitor(id, scenario, () -> withNewCache(holds), hasMonitorState);
    }

    private static Predicate<States> withNewCache(BiPredicate<ReadStates, CachedComparison> holds) {
        CachedComparison cache = new CachedComparison();
        return states -> holds.test((ReadStates) states, cache);
    }

    /**
     * Returns a property that must hold after each step.
     *
     * @param findViolation returns the violation message; it is called only if the processed values have changed
     */
    static Property always(String id, Function<States, ? extends Collection<?>> processed,
            Predicate<List<?>> hasRecords, Function<List<?>, Optional<Clause>> findViolation) {
        Supplier<Predicate<States>> newCheck = () -> new ProcessedRecordsCheck(processed, hasRecords, findViolation);
        DefinedProperty property = scenario -> new OfRecords(new StateProperty(id, scenario, newCheck));
        return property;
    }

    /** The condition of {@link #always} in one execution. */
    private static final class ProcessedRecordsCheck implements Predicate<States> {
        private final Function<States, ? extends Collection<?>> processed;
        private final Predicate<List<?>> hasRecords;
        private final Function<List<?>, Optional<Clause>> findViolation;
        private List<?> lastValid = List.of();

        ProcessedRecordsCheck(Function<States, ? extends Collection<?>> processed, Predicate<List<?>> hasRecords,
                Function<List<?>, Optional<Clause>> findViolation) {
            this.processed = processed;
            this.hasRecords = hasRecords;
            this.findViolation = findViolation;
        }

        @Override
        public boolean test(States states) {
            List<?> processedNow = new ArrayList<>(processed.apply(states));
            boolean changed = !processedNow.equals(lastValid);
            Optional<Clause> violation = changed ? findViolation.apply(processedNow) : Optional.empty();
            if (violation.isEmpty()) {
                lastValid = processedNow;
            }
            boolean hasSubject = changed && hasRecords.test(processedNow);
            return ((ReadStates) states).verdict(hasSubject, violation);
        }
    }
}
