package dev.heddle.extensions.trials.compare;

import dev.heddle.extensions.trials.outcome.Masks;
import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.invariant.Leniency;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The references that have run completely.
 *
 * @param plain those of {@link Expectation#references}
 * @param retimed those of {@link Expectation#retimedReferences}
 * @param otherChoices the repetitions of the plain ones, if the service chooses at random
 * @param masks the masks under which outcomes are compared with them
 */
record References(List<Reference> plain, List<Reference> retimed, List<Reference> otherChoices, Masks masks) {
    /** Returns the references whose outcomes are correct, the plain ones first. */
    List<Reference> all() {
        return Stream.of(plain, retimed, otherChoices).flatMap(List::stream).toList();
    }

    References with(Masks other) {
        return new References(plain, retimed, otherChoices, other);
    }

    /** Returns the transcript of a plain reference. */
    Optional<Transcript> runOf(Script script) {
        return plain.stream().filter(reference -> reference.script().equals(script)).map(Reference::run).findFirst();
    }

    /** Returns the rule that admits a reference, unless it is a plain one. */
    Optional<Leniency.Rule> ruleFor(Reference reference) {
        if (retimed.contains(reference)) {
            return Optional.of(Leniency.Rule.OTHER_TIMING);
        }
        return otherChoices.contains(reference) ? Optional.of(Leniency.Rule.OTHER_CHOICE) : Optional.empty();
    }
}
