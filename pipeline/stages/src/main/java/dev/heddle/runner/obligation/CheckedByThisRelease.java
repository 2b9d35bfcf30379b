package dev.heddle.runner.obligation;

import dev.heddle.harness.invariant.Remark;
import java.util.List;

/** The obligation that a pass does not rest on an earlier release of Heddle, which checked less. */
record CheckedByThisRelease() implements Obligation {
    private static final Remark INHERITED = new Remark(Remark.Topic.INHERITED, "");

    /** Returns the obligation if a search has results of an earlier release. */
    static List<Obligation> allOf(Observed observed) {
        boolean applies = observed.count(INHERITED) > 0 || !observed.texts(Remark.Topic.OUTDATED).isEmpty();
        return applies ? List.of(new CheckedByThisRelease()) : List.of();
    }

    @Override
    public ObligationType type() {
        return ObligationType.COMPLETED;
    }

    @Override
    public String subject() {
        return "this-release";
    }

    @Override
    public Assessment assess(Observed observed) {
        List<String> outdated = observed.texts(Remark.Topic.OUTDATED);
        if (!outdated.isEmpty()) {
            return Assessment.refuted(this, EvidenceLines.ofOutdated(outdated) + "; start a new search");
        }
        if (observed.count(INHERITED) >= observed.executions()) {
            return Assessment.missing(this, "all executions are from before the upgrade of Heddle; raise the time"
                    + " limit or the number of executions, and resume the search again");
        }
        return Assessment.met(this);
    }
}
