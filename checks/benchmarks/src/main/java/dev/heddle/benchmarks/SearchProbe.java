package dev.heddle.benchmarks;

import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.search.Search;
import dev.heddle.harness.search.SearchOptions;
import dev.heddle.harness.search.TimeBudget;
import java.util.stream.Collectors;

/** A probe that counts the deliveries in a whole search of the Raft target. */
final class SearchProbe implements RateProbe {
    private final int jobs;
    private long seed;

    SearchProbe(int jobs) {
        this.jobs = jobs;
    }

    @Override
    public long work(long nanos) {
        Target target = Throughput.raft();
        SearchOptions options = new SearchOptions(
                Header.of("raft", target.nodes().size(), ++seed),
                target.invariants().stream().map(Invariant::id).collect(Collectors.toSet()),
                RunOptions.on(NetworkKind.FIFO),
                ExecutionProbe.settings(target),
                Long.MAX_VALUE,
                TimeBudget.of(nanos),
                jobs,
                true);
        return new Search(Throughput::raft, options).run(() -> {}).tally().deliveries();
    }
}
