package dev.heddle.runner.obligation;

import dev.heddle.harness.invariant.Remark;
import java.util.Optional;

/** The checks of one property in a search. */
record PropertyChecks(ScenarioFacts.Check property, Observed observed) {
    /** Returns the number of random executions that decided the property. */
    long decided() {
        return observed.count(new Remark(Remark.Topic.CHECKED, property.id()));
    }

    /** Returns the number of random executions in which a limit ended the check. */
    long undecided() {
        return observed.count(new Remark(Remark.Topic.UNDECIDED, property.id()));
    }

    boolean neverRan() {
        return undecided() == 0 && !observed.has(new Remark(Remark.Topic.CHECKED, property.id()));
    }

    String whyNever() {
        if (property.isSituation()) {
            return "the 'sometimes' condition " + property.id() + " never held";
        }
        return unobserved().map(clause -> clause + " (to assert that there are none, test the list with isEmpty())")
                .orElse(property.id() + " was never checked, because it needs " + property.needs());
    }

    boolean seldomRan() {
        boolean lackedSubjects = !property.isSituation() && unobserved().isPresent();
        boolean shouldAlwaysRun = property.appliesToEachExecution() || lackedSubjects;
        if (!shouldAlwaysRun || neverRan()) {
            return false;
        }
        return observed.isAtLeastHalf(observed.executions() - decided());
    }

    String howSeldom() {
        return property.id() + " was checked in only " + observed.share(decided());
    }

    /** Returns a clause describing actors or replies that the property looked for at some point but did not find. */
    Optional<String> unobserved() {
        return observed.text(Remark.Topic.SOUGHT, property.id());
    }
}
