package dev.heddle.runner.obligation;

import dev.heddle.harness.run.ExecutionEnd;
import java.util.ArrayList;
import java.util.List;

/**
 * The obligation that executions were not cut short for one reason. The rest of such an execution is never checked,
 * although it is among the hardest of its search.
 *
 * @param subject the name of the reason
 * @param unfinished the number of executions that it has cut short
 * @param tolerated the number of those that a pass may have
 * @param clause what has happened, and the remedy
 */
record ExecutionsFinished(String subject, long unfinished, long tolerated, String clause) implements Obligation {

    /** Returns an obligation for each reason that has cut an execution short. */
    static List<Obligation> allOf(Observed observed) {
        List<Obligation> all = new ArrayList<>();
        long abandoned = observed.count(ExecutionEnd.ABANDONED);
        if (abandoned > 0) {
            all.add(new ExecutionsFinished(ExecutionEnd.ABANDONED.id(), abandoned, 0, "a thread blocked on a JDK lock"
                    + " that Heddle does not simulate; guard the shared object with a separate lock"));
        }
        // A defect that the user has not accepted is a failure, and needs no evidence.
        observed.tally().statistics().endsByDefect().forEach((id, count) -> all.add(new ExecutionsFinished(id, count,
                PropertyDecided.toleratedAmong(observed.executions()), "the accepted known defect " + id
                        + " broke a property, so the rest was not checked; apply its remedy, or leave out its"
                        + " faults")));
        return all;
    }

    @Override
    public ObligationType type() {
        return ObligationType.FINISHED;
    }

    @Override
    public Assessment assess(Observed observed) {
        if (unfinished <= tolerated) {
            return Assessment.met(this);
        }
        return Assessment.refuted(this, "in " + observed.share(unfinished) + ", " + clause);
    }
}
