package dev.heddle.benchmarks;

import dev.heddle.harness.fuzz.Campaign;
import dev.heddle.harness.fuzz.CampaignOptions;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.strategy.Strategies;
import java.util.stream.Collectors;

/** A probe that counts the deliveries of a whole campaign on the Raft. */
final class CampaignProbe implements RateProbe {
    private final int jobs;
    private long seed;

    CampaignProbe(int jobs) {
        this.jobs = jobs;
    }

    @Override
    public long work(long nanos) {
        Target target = Throughput.raft();
        CampaignOptions options = new CampaignOptions(
                Header.of("raft", target.nodes().size(), ++seed),
                target.invariants().stream().map(Invariant::id).collect(Collectors.toSet()),
                RunOptions.on(NetworkKind.FIFO),
                Strategies.all().get(0),
                ExecutionProbe.settings(target),
                Long.MAX_VALUE,
                nanos,
                jobs,
                true);
        return new Campaign(Throughput::raft, options).run(() -> {}).tally().deliveries();
    }
}
