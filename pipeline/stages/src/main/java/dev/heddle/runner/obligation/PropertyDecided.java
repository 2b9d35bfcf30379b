package dev.heddle.runner.obligation;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.run.ExecutionEnd;

/**
 * The obligation that a property was decided in most executions to which it applies. An execution without a crash, for
 * example, does not count against a property about recovery.
 */
record PropertyDecided(ScenarioFacts.Check property) implements Obligation {
    private static final double MAX_UNDECIDED_SHARE = 0.2;
    /** The fewest undecided executions whose share means anything. */
    private static final int MIN_UNDECIDED = 3;

    @Override
    public ObligationType type() {
        return ObligationType.DECIDED;
    }

    @Override
    public Assessment assess(Observed observed) {
        PropertyChecks checks = new PropertyChecks(property, observed);
        long unrecovered = unrecovered(checks, observed);
        if (isOftenUndecided(checks) || observed.isAtLeastHalf(unrecovered)) {
            return Assessment.refuted(this, subject() + " is undecided in "
                    + observed.share(Math.max(checks.undecided(), unrecovered)) + ", because " + obstacle(observed));
        }
        if (checks.neverRan()) {
            return Assessment.missing(
                    this, checks.whyNever() + "; change the scenario, run more executions, or skip this property");
        }
        // Replies or actors of a given class may be rare, such as replies that reject a request.
        if (checks.seldomRan() && checks.unobserved().isEmpty()) {
            return Assessment.refuted(this, checks.howSeldom() + ", because it needs " + property.needs()
                    + "; guard it with isUp, or keep those nodes running");
        }
        return Assessment.met(this);
    }

    /** The executions that stay undecided are the hardest ones, in which a bug is the most likely. */
    private static boolean isOftenUndecided(PropertyChecks checks) {
        if (checks.undecided() < MIN_UNDECIDED) {
            return checks.undecided() > 0 && checks.undecided() >= checks.decided();
        }
        return checks.undecided() > MAX_UNDECIDED_SHARE * (checks.undecided() + checks.decided());
    }

    /** Returns how many of some executions a pass may leave undecided. */
    static long toleratedAmong(long executions) {
        return Math.max(MIN_UNDECIDED - 1, (long) (MAX_UNDECIDED_SHARE * executions));
    }

    @Override
    public String subject() {
        return property.id();
    }

    /** Counts the executions that ended before their recovery phase, in which the property might have applied. */
    private long unrecovered(PropertyChecks checks, Observed observed) {
        if (!property.dueInEachRecovery()) {
            return 0;
        }
        long recovered = observed.count(ExecutionEnd.RECOVERY_PHASE) + observed.count(ExecutionEnd.STUCK);
        return observed.executions() - Math.max(recovered, checks.decided());
    }

    /** Returns the reason why the property was left undecided, and the remedy. */
    private String obstacle(Observed observed) {
        String usual = property.appliesToEachExecution()
                ? "an actor that it reads was in a handler most of the time; avoid blocking in that handler"
                : "those executions reached a limit; look for a livelock, which keeps the system from becoming idle,"
                        + " or raise maxSteps for linearizability";
        return observed.text(Remark.Topic.OBSTACLE, subject()).orElse(usual);
    }
}
