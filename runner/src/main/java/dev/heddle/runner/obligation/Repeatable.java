package dev.heddle.runner.obligation;

import dev.heddle.harness.invariant.Remark;
import java.util.stream.Stream;

/**
 * The obligation that equal serial runs of the listed requests end alike, so that they can serve as a specification.
 *
 * @param subject the comparison that needs them, or an empty string for all comparisons
 */
record Repeatable(String subject) implements Obligation {

    @Override
    public ObligationType type() {
        return ObligationType.REPEATABLE;
    }

    @Override
    public Assessment assess(Observed observed) {
        String compared = subject.isEmpty() ? "the requests" : "'" + subject + "'";
        return observed.text(Remark.Topic.NOT_COMPARABLE, subject)
                .map(reason -> Assessment.refuted(this, compared + " cannot be compared with serial runs: " + reason))
                .orElseGet(() -> Assessment.met(this));
    }

    static Stream<Repeatable> allOf(Observed observed) {
        return Stream.concat(Stream.of(""), observed.subjects(Remark.Topic.NOT_COMPARABLE)).distinct()
                .map(Repeatable::new);
    }
}
