package dev.heddle.runner;

import dev.heddle.harness.fuzz.Tally;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.run.ExecutionEnd;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The properties and behavior that a search never exercised.
 *
 * @param clauses a description of each gap
 * @param everything true if the search checked nothing, so that it must not pass
 */
public record Unchecked(List<String> clauses, boolean everything) {
    /** The gaps of a part of a campaign, which are not known before the parts are merged. */
    static final Unchecked UNKNOWN = new Unchecked(List.of(), false);

    /**
     * Finds the gaps of a search.
     *
     * <p>A scenario with properties of its own has checked nothing if none of them could be checked. A scenario without
     * such properties tests the built-in invariants, which requires that an actor receives a message or that an
     * application starts.
     */
    static Unchecked of(ResolvedTarget resolved, Tally tally, Set<String> accepted) {
        long notStarted = tally.extent().count(ExecutionEnd.NOT_STARTED);
        if (tally.executions() == 0) {
            return new Unchecked(List.of("the search ended before its first execution; give it more time"), true);
        } else if (notStarted == tally.executions()) {
            return new Unchecked(List.of("a server never accepted clients; check its arguments and files"), true);
        } else if (notStarted + tally.extent().count(ExecutionEnd.NOT_READY) == tally.executions()) {
            return new Unchecked(List.of("the condition of readyWhen never became true"), true);
        } else if (accepted.stream().mapToLong(cause -> tally.extent().causes().getOrDefault(cause, 0L)).sum()
                == tally.executions()) {
            return new Unchecked(List.of("every execution ended at an accepted find; fix that bug first"), true);
        }
        return ofExecutions(resolved.target(), resolved.target().invariants(resolved.invariants()), tally);
    }

    /** Finds the gaps of a search in which some executions have run their course. */
    private static Unchecked ofExecutions(Target target, List<Invariant> selected, Tally tally) {
        List<Invariant> own =
                selected.stream().filter(invariant -> !invariant.builtIn() && !invariant.isSituation()).toList();
        Map<String, String> unjudged = tally.unjudged() == null ? Map.of() : tally.unjudged();
        boolean idle = !target.needsNoCommands() && tally.deliveries() <= tally.executions() * target.nodes().size();

        List<String> clauses = new ArrayList<>();
        if (selected.isEmpty()) {
            clauses.add("all invariants are skipped");
        } else if (hasNoProperties(target)) {
            clauses.add("the scenario has no properties (add one with always, never or eventually)");
        }
        if (idle) {
            clauses.add("no actor received a message after its start");
        }
        if (tally.commands() == 0 && !target.needsNoCommands()) {
            clauses.add("clients issued no commands");
        } else if (tally.commands() > 0 && tally.answers() == 0) {
            clauses.add("answers, because none of " + Quantity.of(tally.commands(), "command") + " was answered");
        }
        List<String> situations = selected.stream().filter(Invariant::isSituation).map(Invariant::id).toList();
        unjudged.forEach((id, needs) -> {
            if (situations.contains(id)) {
                clauses.add("the situation " + id + " never occurred");
            } else if (!needs.isEmpty()) {
                clauses.add(id + " was never checked, because it needs " + needs);
            }
        });
        Predicate<Invariant> neverChecked = invariant -> unjudged.containsKey(invariant.id());
        return new Unchecked(clauses,
                own.isEmpty() ? idle || selected.stream().allMatch(neverChecked) : own.stream().allMatch(neverChecked));
    }

    private static boolean hasNoProperties(Target target) {
        return Stream.concat(target.invariants().stream(), target.optionalInvariants().stream())
                .allMatch(Invariant::builtIn);
    }
}
