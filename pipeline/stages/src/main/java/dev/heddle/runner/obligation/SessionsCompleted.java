package dev.heddle.runner.obligation;

import dev.heddle.harness.invariant.Remark;
import java.util.Optional;

/** The obligation that a client's sessions ran to completion, so that its assertions were checked. */
record SessionsCompleted(String subject) implements Obligation {
    @Override
    public ObligationType type() {
        return ObligationType.SESSIONS;
    }

    @Override
    public Assessment assess(Observed observed) {
        Optional<String> lostAssertion = observed.text(Remark.Topic.LOST_ASSERTION, subject);
        if (lostAssertion.isPresent()) {
            return Assessment.refuted(this, "an assertion in the client " + subject
                    + " failed in a future that was never read, at " + lostAssertion.get() + "; wait for that future");
        }
        if (!observed.has(new Remark(Remark.Topic.SESSION_COMPLETED, subject, ""))) {
            return Assessment.missing(this, "no session of the client " + subject + " reached a server and ran to"
                    + " completion; check where it blocks and which address it connects to, or run more executions");
        }
        long unfinished = observed.count(new Remark(Remark.Topic.UNFINISHED, subject, ""));
        // A pause can outlast its execution, which then does not show whether the sessions would have finished.
        long undecided = observed.count(new Remark(Remark.Topic.UNFINISHED_AFTER_PAUSE, subject, ""));
        if (unfinished > 0 && 2 * unfinished >= observed.executions() - undecided) {
            return Assessment.refuted(this, "in " + observed.share(unfinished) + ", most sessions of " + subject
                    + " did not finish; add Property.repliesToEachCommand for an explanation, or make executions"
                    + " longer");
        }
        return Assessment.met(this);
    }
}
