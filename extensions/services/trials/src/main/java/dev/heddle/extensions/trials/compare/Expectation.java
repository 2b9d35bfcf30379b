package dev.heddle.extensions.trials.compare;

import dev.heddle.extensions.trials.outcome.Observation;
import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.Perturbation;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.Leniency;
import java.util.List;
import java.util.Map;

/** The rule for the outcome of one kind of perturbation. */
interface Expectation {
    /** Returns the rule for a run. */
    static Expectation of(ComparedRun run) {
        return switch (run.script().perturbation()) {
            case Perturbation.Overlap overlap -> new Isolation(run, overlap);
            case Perturbation.FailedCall failed -> new Atomicity(run, failed);
            case Perturbation.Restart restart -> new SurvivesRestart(run, restart);
            case Perturbation.InOrder _,Perturbation.Repetition _ -> new NoEffect(run);
            case Perturbation.ProlongedOverlap _,Perturbation.ResentAfter _ -> new NoEffect(run);
        };
    }

    /** Returns the serial runs that the outcome may be compared with, the likeliest first. */
    List<Script> references();

    /** Returns the references whose outcomes the trial may have. Any others only supply evidence. */
    default List<Script> comparedReferences() {
        return references();
    }

    /** Returns references that differ from the others only in their timing. They are tried last, and only once. */
    default List<Script> retimedReferences() {
        return List.of();
    }

    /** Returns the runs that tell a failure from a question. They come last, and only if the rule is not met. */
    default List<Script> followUps() {
        return List.of();
    }

    /** Returns the last outcome of a run, as far as this rule compares it. */
    Observation outcomeOf(Transcript run);

    /** Returns the references so far that the replies of the trial do not rule out. */
    default List<Reference> admissible(References references) {
        return references.all();
    }

    /** Returns true if the references so far explain the outcome. */
    boolean isMetBy(References references);

    /** Returns the exceptions to this rule that the outcome has needed, besides the masks. The rule must be met. */
    List<Leniency> leniencies(References references);

    /**
     * Describes the outcome, which none of all the references explains.
     *
     * @param followUps the complete runs among the {@link #followUps}
     */
    List<Finding> findingsGiven(References references, Map<Script, Transcript> followUps);
}
