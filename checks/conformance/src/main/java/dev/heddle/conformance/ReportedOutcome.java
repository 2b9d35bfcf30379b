package dev.heddle.conformance;

import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Violation;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/** The outcome of the current execution in Heddle. It reaches the engine as a violation message. */
public final class ReportedOutcome {
    /** The invariant that a forbidden outcome violates. */
    static final String ALLOWED = "allowed-outcome";
    /** The invariant that every outcome violates, so that the execution ends when the program ends. */
    static final String NONE_YET = "no-outcome-yet";

    private final AtomicReference<String> outcome = new AtomicReference<>();

    /** Records the result of one node. The first non-null result is the outcome. */
    public void report(String result) {
        outcome.compareAndSet(null, result);
    }

    public Invariant isAllowedBy(ProgramMethod program) {
        return new OneOf(ALLOWED, program.allowed(), outcome);
    }

    public Invariant noneYet() {
        return new OneOf(NONE_YET, List.of(), outcome);
    }

    private record OneOf(String id, List<String> allowed, AtomicReference<String> outcome) implements Invariant {
        @Override
        public Monitor newMonitor() {
            outcome.set(null);
            return (cluster, acted) -> {
                String seen = outcome.get();
                return seen == null || allowed.contains(seen) ? null : Violation.of(id, List.of(), seen);
            };
        }
    }
}
