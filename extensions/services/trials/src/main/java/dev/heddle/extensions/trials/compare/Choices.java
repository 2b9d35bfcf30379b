package dev.heddle.extensions.trials.compare;

import dev.heddle.extensions.trials.outcome.FieldPath;
import dev.heddle.extensions.trials.outcome.Masks;
import dev.heddle.extensions.trials.outcome.Observation;
import java.util.List;
import java.util.Set;

/**
 * The outcomes of equal serial runs of a service that draws random numbers. A field that has a new value in each run
 * is masked, as a salt is. If the rest has only a few outcomes, those are all that is correct.
 */
record Choices(List<Observation> outcomes) {
    /** The number of runs in which a field must have different values to be taken for a salt or a code. */
    private static final int RUNS_FOR_UNBOUNDED = 6;

    /** The number of times that each outcome must have occurred before a further one is unlikely. */
    private static final int MIN_OCCURRENCES = 3;

    /**
     * Returns some masks, and those that the runs justify.
     *
     * @param isLast true if no further run follows. All that varies is then masked, unless the outcomes are few.
     */
    Masks addMasksTo(Masks given, boolean isLast) {
        Masks all = given;
        for (Observation other : outcomes) {
            all = all.learnFrom(outcomes.get(0), other);
        }
        Masks ofSalts = all.onlyOfTimes().withSources(given.sources()).withFields(given.fields())
                .withFields(all.fields().stream().filter(this::isUnbounded).toList());
        return isLast && !areExhaustive(ofSalts) ? all : ofSalts;
    }

    private boolean isUnbounded(FieldPath path) {
        List<Observation> first = outcomes.subList(0, Math.min(outcomes.size(), RUNS_FOR_UNBOUNDED));
        return first.stream().map(outcome -> Set.copyOf(outcome.addedValuesIn(path))).distinct().count()
                == RUNS_FOR_UNBOUNDED;
    }

    private boolean areExhaustive(Masks masks) {
        return outcomes.stream().allMatch(outcome -> outcomes.stream()
                .filter(other -> masks.difference(outcome, other).isEmpty()).limit(MIN_OCCURRENCES).count()
                == MIN_OCCURRENCES);
    }
}
