package dev.heddle.minimizer.pass;

import dev.heddle.harness.event.StepId;
import dev.heddle.harness.fault.Move;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Mutation;
import dev.heddle.minimizer.Pass;
import dev.heddle.minimizer.Plan;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** The minimizer's passes. To add one, implement {@link Pass} and list it in one of the plans. */
public final class Passes {
    /** The postponing pass is skipped for executions with fewer events than this. */
    private static final int LONG = 60;
    /** The number of steps above which each replay takes seconds, so only the most promising candidates are tried. */
    private static final int COSTLY = 50_000;
    private static final double REASSIGNMENTS = 0.65;

    private Passes() {}

    /**
     * Returns the passes for an execution. None of them makes the cluster larger than it was in that execution.
     *
     * @param faults the fault kinds that may be inserted if that makes an execution shorter
     */
    public static Function<Execution, Plan> all(Set<Move> faults) {
        return start -> start.schedule().header().timing().simulated() ? timed(start) : untimed(faults, start);
    }

    /**
     * Returns the passes for a test's deviations from its default schedule.
     *
     * @param defaultSchedule the test's steps in that schedule
     */
    public static List<Pass> ofTest(List<StepId> defaultSchedule) {
        return List.of(Chunks.removed(), new Singles(), new OneLongWait(defaultSchedule));
    }

    /** Returns the passes for interventions in simulated time. */
    private static Plan timed(Execution start) {
        Pass singles = new Singles();
        List<Pass> shrinking = new ArrayList<>(
                List.of(new WholeRounds(), Chunks.removed(), new FewerNodes(), new MilderFaults(), singles));
        if (EarlierFaults.lastSession(start.events(), start.events().size()) >= 0) {
            shrinking.add(2, new EarlierFaults());
        }
        if (start.length() > COSTLY) {
            shrinking.add(1, new WholeKinds());
            return new Plan(shrinking, List.of(singles), singles, new Retime());
        }
        return new Plan(shrinking, List.of(singles, new LastFaults(), new NodeNames(), new RoundTimes()), singles,
                new Retime());
    }

    private static Plan untimed(Set<Move> faults, Execution start) {
        Mutation reassignments = new ReassignNodes(start.nodes());
        Mutation edits = new RandomEdits(faults);
        Pass singles = new Singles();
        return new Plan(
                List.of(new NoRecoveryPhase(), new FewerNodes(), Chunks.postponed(LONG),
                        Chunks.removed(), new MilderFaults(), singles),
                List.of(singles, new NodeNames(), new GroupByNode()),
                singles,
                (current, rng) -> (rng.chance(REASSIGNMENTS) ? reassignments : edits).mutate(current, rng));
    }
}
