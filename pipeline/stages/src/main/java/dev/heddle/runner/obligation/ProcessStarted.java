package dev.heddle.runner.obligation;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.search.ledger.Claim;
import java.util.Optional;

/** The obligation that a process came up, and did so more often than it failed to. */
record ProcessStarted(String subject) implements Obligation {
    @Override
    public ObligationType type() {
        return ObligationType.STARTED;
    }

    @Override
    public Assessment assess(Observed observed) {
        Remark cameUp = new Remark(Remark.Topic.CAME_UP, subject, "");
        Optional<Remark> failure =
                observed.failedStarts().stream().filter(remark -> remark.subject().equals(subject)).findFirst();
        if (failure.isPresent() && observed.has(new Remark(Remark.Topic.SEEN, subject, failure.get().text()))) {
            // Another execution has shown that the symptom is harmless, such as a main method that awaits a shutdown.
            return Assessment.met(this);
        }
        if (observed.has(cameUp) && observed.ledger().isDecided(new Claim.SerialRuns())) {
            // The comparisons are the evidence, and each begins with a start that no fault disturbs.
            return Assessment.met(this);
        }
        long failed = failure.map(observed::count).orElse(0L);
        if (failed > 0 && failed >= observed.count(cameUp)) {
            String reason = subject + " did not come up in " + observed.share(failed) + ": " + failure.get().text();
            // If the process can start, faults may have kept it down in the first few executions.
            return observed.has(cameUp) && observed.mayChange()
                    ? Assessment.missing(this, reason)
                    : Assessment.refuted(this, reason);
        }
        if (observed.has(cameUp)) {
            return Assessment.met(this);
        }
        return Assessment.missing(this, subject + " never came up: " + observed.text(Remark.Topic.HELD_BACK, subject)
                .orElse("no execution saw it start and accept requests; run more executions, or make them longer"));
    }
}
