package dev.heddle.harness.run.check;

import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.Finding.Weight;
import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.health.ErrorReply;
import dev.heddle.harness.run.health.RecurrenceWatch;
import dev.heddle.harness.world.LoggedExceptions.Logged;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The findings that need no property: questions, server errors, and exceptions that keep recurring. */
public record Health(Coordinator coordinator, Baseline baseline) {
    /** The behavior of the last execution's requests without faults. */
    public interface Baseline {
        /** Returns the finding for a server error, unless the error may be expected. */
        Optional<Finding> judge(ErrorReply error);

        /** Runs the requests of the last execution for just as long, and returns the coordinator of that run. */
        Coordinator runWithoutFaults();
    }

    /** Returns the checks for executions with timed commands. */
    public static Health of(Coordinator coordinator) {
        return new Health(coordinator, new CommandReferences(coordinator));
    }

    /** Returns the findings of the last execution, which must have passed. This may run references. */
    public List<Finding> findings() {
        List<Finding> findings = new ArrayList<>(findingsOfSteps());
        // Under load, errors count against the share of successful replies instead.
        if (coordinator.checks(SelfCheck.NO_SERVER_ERROR.id()) && coordinator.world().load().flow().isEmpty()) {
            ErrorReply.in(coordinator.world(), coordinator.target().workload().catalog())
                    .forEach(error -> baseline.judge(error).map(this::attributed).ifPresent(findings::add));
        }
        findings.addAll(recurrences());
        return findings.stream().filter(this::isEnabled).toList();
    }

    /** Returns the findings that the last execution has gone past. */
    public List<Finding> findingsOfSteps() {
        return coordinator.world().port().findings().stream().filter(this::isEnabled).toList();
    }

    public boolean isEnabled(Finding finding) {
        return coordinator.checks(finding.violation().invariant());
    }

    /** Attributes a failure to a known defect. Leaves a question as it is, so that its accepting line still matches. */
    public Finding attributed(Finding finding) {
        if (finding.isWarning()) {
            return finding;
        }
        return new Finding(coordinator.attribute(finding.violation()), finding.weight(), finding.difference());
    }

    /** Returns the findings for the exceptions that were still recurring when the last execution ended. */
    public List<Finding> recurrences() {
        return coordinator.recurringExceptions().stream().map(this::judge).map(this::attributed).toList();
    }

    /** Returns true if the last execution has ended with an exception that has recurred only since its first fault. */
    public boolean hasNewRecurrence() {
        return !coordinator.world().faultFree() && !coordinator.recurringExceptions().isEmpty();
    }

    private Finding judge(Logged logged) {
        boolean needsFault =
                !coordinator.world().faultFree() && baseline.runWithoutFaults().recurringExceptions().stream()
                        .noneMatch(again -> again.kind().equals(logged.kind()));
        return RecurrenceWatch.findingOf(logged, needsFault ? Weight.FAILURE : Weight.QUESTION);
    }
}
