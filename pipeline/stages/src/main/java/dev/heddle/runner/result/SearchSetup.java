package dev.heddle.runner.result;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.invariant.KnownDefect;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.search.SearchOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The settings of a search, as far as its reports need them.
 *
 * @param shared the settings and checksums that all shards must have in common, by name; empty if there are no shards
 */
public record SearchSetup(Subject subject, Budget budget, FaultNames faults, Accepted accepted,
        SortedMap<String, String> shared) {

    /** The header of the search's schedules. The target is only a label, and is never loaded. */
    public record Subject(String target, List<String> bugs, int nodes, NetworkKind network, long seed) {

        public static Subject of(Header header) {
            return new Subject(header.target(), header.bugs(), header.nodes(), header.network(), header.seed());
        }

        /** Returns a name such as {@code raft with raft-45}. */
        public String title() {
            return target + (bugs.isEmpty() ? "" : " with " + String.join(", ", bugs));
        }

        /** Returns the first line of a search's output. */
        public String heading() {
            return "seed " + seed + ": " + title();
        }
    }

    /**
     * The limits of the search, each {@link Long#MAX_VALUE} if there is none.
     *
     * @param bounds phrases that state the limits of each execution
     */
    public record Budget(long executions, long timeNanos, boolean keepGoing, List<String> bounds) {}

    /** The faults that the search may inject, and the network's other faults. */
    public record FaultNames(List<String> enabled, List<String> disabled) {}

    /**
     * The failures that are only counted.
     *
     * @param listed the scenario's signatures in the file of accepted failures
     * @param all true if the run adds all its failures to that file
     */
    public record Accepted(Set<String> listed, boolean all) {

        public boolean accepts(String signature) {
            return all || listed.contains(signature) || listed.contains(KnownDefect.widened(signature));
        }
    }

    public static SearchSetup of(SearchOptions options, Target target, Accepted accepted) {
        List<String> enabled = Faults.ids(options.settings().faults());
        List<String> disabled = new ArrayList<>(Faults.ids(Faults.all(options.header().network())));
        disabled.removeAll(enabled);
        Budget budget = new Budget(
                options.executions(), options.time().maxNanos(), options.keepGoing(),
                ExecutionBounds.of(options, target));
        return new SearchSetup(
                Subject.of(options.header()), budget, new FaultNames(enabled, disabled), accepted, new TreeMap<>());
    }

    SearchSetup sharing(SortedMap<String, String> settings) {
        return new SearchSetup(subject, budget, faults, accepted, settings);
    }
}
