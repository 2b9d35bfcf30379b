package dev.heddle.harness.search;

import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.replay.ReplayCost;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.search.ledger.FailureKind;

/**
 * An execution that violated an invariant or failed.
 *
 * @param execution the execution's number in the search, from 0
 * @param outcome a violation, uncontrolled behavior of the target, or an error in the user's hooks
 * @param schedule the executed events, up to the failing step
 * @param signature the {@link FailureSignature} as a single line; empty unless the outcome is a violation
 * @param cost the {@link ReplayCost}; 0 unless the outcome is a violation
 * @param trial a description of the sweep trial that failed, or an empty string for a random execution
 */
public record FailingExecution(long execution, Outcome outcome, Schedule schedule, String signature, long cost,
        String trial, Standing standing) {

    /** The effect of a failure on its search, in the order in which failures are reported. */
    public enum Standing {
        /** The execution was cut short. Unless the search keeps going, it ends too. */
        FATAL,
        /** A self-check has failed. The search goes on, so that it reports all such findings. */
        FINDING,
        /** A known defect has broken a property that it does not excuse. The search goes on, for the user's bugs. */
        DEFECT,
        /** A question, or a violation that a known defect excuses. The search goes on. */
        WARNING
    }

    /** Creates a failure that has cut its execution short. */
    public FailingExecution(
            long execution, Outcome outcome, Schedule schedule, String signature, long cost, String trial) {
        this(execution, outcome, schedule, signature, cost, trial, Standing.FATAL);
    }

    /** Creates a failure without a failure signature. */
    public FailingExecution(long execution, Outcome outcome, Schedule schedule) {
        this(execution, outcome, schedule, "", 0, "");
    }

    /** Returns the facts that tell this failure from those of other bugs. */
    public FailureKind kind() {
        if (outcome instanceof Outcome.Faulty faulty) {
            return FailureKind.named(String.valueOf(faulty.error().getMessage()));
        }
        if (outcome instanceof Outcome.Unsupported unsupported) {
            return FailureKind.named(unsupported.uncontrolled().what());
        }
        Violation violation = ((Outcome.Violated) outcome).violation();
        if (standing == Standing.WARNING && violation.defect().isPresent()) {
            // It must not take the place of a failure that follows the same defect.
            return FailureKind.named(violation.defect().get().excusedSignature());
        }
        if (standing == Standing.DEFECT) {
            // The user who accepts a defect must have seen each property that it breaks.
            return FailureKind.named(violation.invariant() + " after the " + signature);
        }
        if (standing != Standing.FATAL) {
            // Each question needs its own accepting line, but a failure needs only one example.
            return FailureKind.named(standing == Standing.FINDING ? violation.signature() : signature);
        }
        return new FailureKind(symptomOf(violation), ScheduleNeeds.of(schedule).families(),
                schedule.header().checks().goesPast());
    }

    /** A stuck system logs whichever error it meets first, so one bug has many such errors. */
    private static FailureKind.Symptom symptomOf(Violation violation) {
        boolean namesCause = !violation.kind().isEmpty() && !violation.evidence().hasKindFromLog();
        String name = namesCause ? violation.signature() : violation.invariant();
        return new FailureKind.Symptom(violation.signature(), name, namesCause);
    }
}
