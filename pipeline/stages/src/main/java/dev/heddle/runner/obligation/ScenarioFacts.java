package dev.heddle.runner.obligation;

import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.inject.fault.Shutdown;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.run.Declarations;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.search.SearchOptions;
import dev.heddle.harness.search.strategy.FuzzSettings;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The facts about a scenario and its settings from which the obligations of a search follow.
 *
 * @param selected the invariants that were to be checked
 */
public record ScenarioFacts(List<Check> selected, Demands demands, Activity activity, SearchTerms search) {
    /**
     * The facts about an {@link Invariant}, whose methods describe them.
     *
     * @param dueInEachRecovery true for a property with a deadline, if each execution is to have a recovery phase
     */
    public record Check(String id, String needs, boolean builtIn, boolean isSituation, boolean appliesToEachExecution,
            boolean dueInEachRecovery) {
        static Check of(Invariant invariant, boolean alwaysRecovers) {
            return new Check(invariant.id(), invariant.needs(), invariant.builtIn(), invariant.isSituation(),
                    invariant.appliesToEachExecution(), alwaysRecovers && invariant.within() != null);
        }
    }

    /**
     * The processes, clients, kinds of command and faults that take part in the search, given its settings.
     *
     * @param trials the kinds of planned trial besides the sweep's
     */
    public record Demands(Declarations nodes, List<String> requests, List<String> faults, Set<TrialKind> trials) {
        /** Returns true if listed requests are compared with their serial runs. */
        boolean hasList() {
            return trials.contains(TrialKind.LIST);
        }

        static Demands of(Declarations declared, FuzzSettings settings) {
            List<String> faults = Faults.ids(settings.faults().stream()
                    .filter(kind -> kind.weightNames().stream().anyMatch(settings::allows)).toList());
            List<String> upgraded = settings.enables(Shutdown.Upgrade.KIND.id()) ? declared.upgraded() : List.of();
            List<String> clients = settings.sendsCommands() ? declared.clients() : List.of();
            List<String> requests = settings.sendsCommands() ? settings.workload().catalog().kinds() : List.of();
            Declarations nodes = new Declarations(declared.processes(), upgraded, clients, declared.waivers());
            return new Demands(nodes, requests, faults, trialsOf(settings));
        }

        private static Set<TrialKind> trialsOf(FuzzSettings settings) {
            Set<TrialKind> kinds = EnumSet.noneOf(TrialKind.class);
            if (settings.hasList()) {
                kinds.add(TrialKind.LIST);
            }
            if (settings.hasLoad()) {
                kinds.add(TrialKind.LOAD);
                if (settings.workload().load().orElseThrow().goal().isExplicit()) {
                    kinds.add(TrialKind.OWN_RECOVERY_GOAL);
                }
            }
            return kinds;
        }
    }

    /** The parts of a scenario that bring trials of their own. */
    public enum TrialKind {
        LIST,
        LOAD,
        /** The scenario has the property {@code recoversUnderLoad}, and not only its default. */
        OWN_RECOVERY_GOAL
    }

    /**
     * The facts that tell whether a search had anything to do.
     *
     * @param hasProperties true if the scenario declares a property, even one that is skipped
     */
    public record Activity(int nodes, boolean hasWorkload, boolean needsCommands, boolean hasProperties) {}

    /**
     * The facts about the search itself.
     *
     * @param executions the most random executions, in all shards together
     * @param hasSweep true if a survey is to list the calls that faults can hit
     */
    public record SearchTerms(long executions, boolean hasSweep, Waivers waivers) {}

    public static ScenarioFacts of(Target target, SearchOptions options, Waivers waivers) {
        boolean hasProperties = Stream.concat(target.invariants().stream(), target.optionalInvariants().stream())
                .anyMatch(invariant -> !invariant.builtIn());
        boolean alwaysRecovers = target.preferences().recoveryShare() >= 1;
        List<Check> selected =
                target.invariants(options.invariants()).stream().map(one -> Check.of(one, alwaysRecovers)).toList();
        Activity activity = new Activity(
                target.nodes().size(), target.workload() != Workload.NONE, !target.needsNoCommands(), hasProperties);
        boolean hasSweep = options.settings().sweeps(target, options.run());
        return new ScenarioFacts(selected, Demands.of(target.declarations(), options.settings()), activity,
                new SearchTerms(options.executions(), hasSweep, waivers));
    }

    /** Returns the scenario's own invariants, excluding {@code sometimes} conditions. */
    List<Check> properties() {
        return selected.stream().filter(invariant -> !invariant.builtIn() && !invariant.isSituation()).toList();
    }
}
