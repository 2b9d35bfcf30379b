package dev.heddle.runner.verdict;

import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.run.Target;
import java.util.List;
import java.util.stream.Stream;

/**
 * The facts about a scenario on which a verdict depends. They are plain data, so that {@code merge} can judge a search
 * without the scenario's classes.
 *
 * @param selected the invariants that were to be checked
 * @param hasProperties true if the scenario declares a property, even one that is skipped
 * @param alwaysRecovers true if each execution is meant to have a recovery phase
 */
public record ScenarioFacts(List<Check> selected, boolean hasProperties, boolean alwaysRecovers, Activity activity) {

    /**
     * The facts about an {@link Invariant}, whose methods describe them.
     *
     * @param hasDeadline true for a liveness property with a time limit of its own
     */
    public record Check(String id, String needs, boolean builtIn, boolean isSituation, boolean appliesToEachExecution,
            boolean hasDeadline) {

        static Check of(Invariant invariant) {
            return new Check(invariant.id(), invariant.needs(), invariant.builtIn(), invariant.isSituation(),
                    invariant.appliesToEachExecution(), invariant.within() != null);
        }
    }

    /** The facts that tell whether an execution was idle. */
    public record Activity(int nodes, boolean hasWorkload, boolean needsCommands) {}

    public static ScenarioFacts of(Target target, List<String> invariants) {
        boolean hasProperties = Stream.concat(target.invariants().stream(), target.optionalInvariants().stream())
                .anyMatch(invariant -> !invariant.builtIn());
        return new ScenarioFacts(target.invariants(invariants).stream().map(Check::of).toList(), hasProperties,
                target.preferences().recoveryShare() >= 1,
                new Activity(target.nodes().size(), target.workload() != Workload.NONE, !target.needsNoCommands()));
    }
}
