package dev.heddle.extensions.load.verdict;

import dev.heddle.harness.inject.phase.End;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Divergence;
import dev.heddle.harness.run.Judge;
import dev.heddle.harness.run.LoadGate;
import dev.heddle.harness.run.check.CommandReferences;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.load.LoadGenerator;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The judge of the executions under load. */
public record LoadJudge(Coordinator coordinator) implements Judge {
    private static final String PROPERTY = SelfCheck.RECOVERS_UNDER_LOAD.id();

    @Override
    public Optional<LoadGate> watch(LoadGenerator.Flow flow) {
        if (!coordinator.checks(PROPERTY)) {
            return Optional.empty();
        }
        return coordinator.target().workload().load()
                .map(load -> new LoadWatch(coordinator.world(), flow, load.goal()));
    }

    @Override
    public List<Finding> findings() {
        return verdict().flatMap(LoadVerdict::violation)
                .map(violation -> new Finding(violation, Finding.Weight.FAILURE, "")).stream().toList();
    }

    /** Returns the verdict on the last execution's load, if it was watched. It may take another execution. */
    public Optional<LoadVerdict> verdict() {
        Optional<LoadVerdict> verdict = LoadWatch.of(coordinator).map(watch -> LoadVerdict.of(watch, this::runOnlyLoad))
                .map(found -> new LoadVerdict(found.violation().map(coordinator::attribute), found.remarks()));
        verdict.ifPresent(this::addRemarks);
        return verdict;
    }

    private LoadWatch runOnlyLoad() {
        List<Event> events = new ArrayList<>(coordinator.events());
        events.add(new At(coordinator.world().nowNanos() - World.EPOCH_NANOS, new End()));
        return LoadWatch.of(new CommandReferences(coordinator).runCommands(events)).orElseThrow();
    }

    /** Leaves the property undecided if a schedule has recorded its violation, and now no request gets a reply. */
    @Override
    public Optional<Divergence> examinePass(Schedule schedule) {
        boolean hasNoReplies =
                LoadWatch.of(coordinator).filter(watch -> watch.result() == LoadWatch.Result.ONE_WAY).isPresent();
        if (hasNoReplies && schedule.header().violation().split(" ", 2)[0].equals(PROPERTY)) {
            addRemarks(LoadVerdict.undecided("no request gets a reply"));
        }
        return Optional.empty();
    }

    private void addRemarks(LoadVerdict verdict) {
        verdict.remarks().forEach(coordinator.world().port()::remark);
    }
}
