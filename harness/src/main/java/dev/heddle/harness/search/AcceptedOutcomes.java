package dev.heddle.harness.search;

import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.check.Checker;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A test of a checker's last replay. It holds if the user has accepted the violation, by the signature that a search
 * would give it; or, without a violation, all questions.
 */
public record AcceptedOutcomes(Set<String> signatures, Checker checker, Header header) implements Predicate<Outcome> {
    @Override
    public boolean test(Outcome outcome) {
        if (!(outcome instanceof Outcome.Violated violated)) {
            return checker.questions().stream().allMatch(this::isAccepted);
        }
        if (signatures.isEmpty()) {
            return false;
        }
        if (violated.defect().isPresent()) {
            return signatures.contains(violated.defect().get().signature());
        }
        Coordinator coordinator = checker.coordinator();
        Schedule executed = new Schedule(header, coordinator.events());
        String step = violated.liveness() ? "" : coordinator.lastStep();
        boolean isRecorded = violated.violation().isRecordedAs(header.violation());
        return checker.decisiveFinding().filter(this::isAccepted).isPresent()
                || (isRecorded && signatures.contains(violated.violation().signature()))
                || FailureSignature.of(violated.violation(), step, executed).acceptingLines(executed)
                        .anyMatch(signatures::contains);
    }

    private boolean isAccepted(Finding finding) {
        return signatures.contains(finding.signature()) || signatures.contains(finding.exactly().signature());
    }
}
