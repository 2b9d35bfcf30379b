package dev.heddle.harness.run.check;

import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.Finding.Weight;
import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Divergence;
import dev.heddle.harness.run.Judge;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The collector of one coordinator's {@link SelfCheck}s: those of its {@link Health}, and those of its {@link Judge}s.
 * They read an execution that has ended without a violation, and run their references in a second world.
 */
public final class Checker {
    private final Coordinator coordinator;
    private final Health health;
    private List<Finding> questions = List.of();
    private Optional<Finding> decisive = Optional.empty();

    public Checker(Coordinator coordinator) {
        this.coordinator = coordinator;
        health = Health.of(coordinator);
    }

    public Coordinator coordinator() {
        return coordinator;
    }

    /** Returns the questions that the last {@link #replay} has gone past. */
    public List<Finding> questions() {
        return questions;
    }

    /** Returns the finding that the last {@link #replay} has taken for its violation, if it has. */
    public Optional<Finding> decisiveFinding() {
        return decisive;
    }

    /**
     * Replays a schedule. A finding is a violation if the schedule has recorded it, or if it is a failure.
     *
     * @param strategy follows the schedule, unless that is a script
     */
    public Outcome replay(Schedule schedule, Strategy strategy, StepListener listener) {
        long seed = schedule.header().seed();
        questions = List.of();
        decisive = Optional.empty();
        coordinator.goPast(schedule.header().checks().goesPast());
        coordinator.endAt(schedule.header().violation());
        Outcome played = schedule.isScript() ? play(schedule, listener) : coordinator.run(seed, strategy, listener);
        Outcome outcome = withFindings(played, schedule.header());
        if (!(outcome instanceof Outcome.Passed)) {
            return outcome;
        }
        return coordinator.judges().stream().flatMap(judge -> judge.examinePass(schedule).stream()).findFirst()
                .<Outcome>map(Outcome.Diverged::new).orElse(outcome);
    }

    /** Runs a {@linkplain Schedule#isScript script}, without looking for its findings. */
    public Outcome play(Schedule script, StepListener listener) {
        for (Judge judge : coordinator.judges()) {
            Optional<Outcome> outcome = judge.play(script, listener);
            if (outcome.isPresent()) {
                return outcome.get();
            }
        }
        String first = script.events().get(0).line();
        String reason = "the target has no list of requests; correct the schedule's target, or delete the schedule";
        return new Outcome.Diverged(new Divergence(1, first, reason, List.of()));
    }

    private Outcome withFindings(Outcome outcome, Header header) {
        // Findings may take further executions, which a schedule for another property is not worth.
        String recorded = header.violation().split(" ", 2)[0];
        boolean isWanted = recorded.isEmpty() || SelfCheck.isId(recorded);
        if (outcome instanceof Outcome.Violated violated && !violated.violation().sameSignature(header.violation())) {
            // The recorded finding may have arisen in the same check as this violation, or after it.
            return first(findingsOfSteps(), finding -> finding.violation().sameSignature(header.violation()))
                    .orElse(outcome);
        }
        if (!(outcome instanceof Outcome.Passed)) {
            return outcome;
        }
        List<Finding> all = isWanted ? findings() : findingsOfSteps();
        questions = all.stream().filter(finding -> finding.weight() == Weight.QUESTION).toList();
        all.stream().filter(finding -> finding.weight() == Weight.EXCUSED).map(Finding::asExcuse)
                .forEach(coordinator.world().port()::remark);
        return first(all, finding -> finding.violation().sameSignature(header.violation()))
                .or(() -> first(all, finding -> !finding.isWarning()))
                .or(() -> first(all, finding -> finding.violation().isRecordedAs(header.violation()))).orElse(outcome);
    }

    private Optional<Outcome> first(List<Finding> findings, Predicate<Finding> wanted) {
        decisive = findings.stream().filter(wanted).findFirst();
        return decisive.map(finding -> Outcome.Violated.ofLiveness(finding.violation()));
    }

    /** Returns the findings of the last execution, which must have passed. This may run references. */
    public List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        coordinator.judges().forEach(judge -> findings.addAll(judge.findings()));
        // The judge of a script knows which errors its requests may cause.
        if (coordinator.script().isEmpty()) {
            findings.addAll(health.findings());
        }
        return findings;
    }

    /** Returns the findings that the last execution has gone past. */
    public List<Finding> findingsOfSteps() {
        return health.findingsOfSteps();
    }
}
