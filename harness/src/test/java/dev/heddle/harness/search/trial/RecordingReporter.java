package dev.heddle.harness.search.trial;

import dev.heddle.harness.inject.command.RequestResults;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.search.ledger.FailureHistory;
import dev.heddle.harness.search.ledger.FailureKind;
import dev.heddle.harness.search.ledger.Ledger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** A reporter that keeps the entries and the failures of its trials in order. */
public final class RecordingReporter implements Reporter {
    public final List<Ledger> recorded = new ArrayList<>();
    /** The descriptions of the failures that have been reported, and of those that have been dismissed. */
    public final List<String> reported = new ArrayList<>();

    public final List<String> dismissed = new ArrayList<>();
    public boolean wantsMore = true;

    @Override
    public boolean wantsMore() {
        return wantsMore;
    }

    @Override
    public void record(Ledger entries) {
        recorded.add(entries);
    }

    @Override
    public void record(FailureHistory history) {}

    @Override
    public void keepEvidence() {}

    @Override
    public void keepEvidence(RequestResults results) {}

    @Override
    public HeldFailure hold(Outcome outcome, String trial) {
        return new HeldFailure() {
            @Override
            public Outcome outcome() {
                return outcome;
            }

            @Override
            public void report() {
                reported.add(trial);
            }

            @Override
            public void dismiss() {
                dismissed.add(trial);
            }
        };
    }

    @Override
    public void reportFindings(String trial) {}

    @Override
    public void report(Finding finding, String trial) {
        reported.add(trial);
    }

    @Override
    public boolean accepts(Finding finding) {
        return false;
    }

    @Override
    public Optional<FailureKind> runRandom(Supplier<Outcome> execution, String purpose) {
        return Optional.empty();
    }

    @Override
    public Outcome profile(Supplier<Outcome> execution) {
        return execution.get();
    }
}
