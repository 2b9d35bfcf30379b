package dev.heddle.debugger;

import dev.heddle.harness.inject.phase.End;
import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.run.replay.ScheduleReplay;
import dev.heddle.harness.run.trace.StepRecord;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.world.World;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;

/** The debugger's strategy for simulated time, where schedules list only interventions. */
final class TimedDebugStrategy implements DebugStrategy {
    private final List<Event> events;
    private final ScheduleReplay replay;
    private final FuzzedSteps fuzzed;
    private final StepRange range;
    /** The world's step count when the execution started, or -1 before that. */
    private OptionalLong firstStep = OptionalLong.empty();

    /** The step after which the fuzzer takes over, and the last step to run. */
    private record StepRange(int fuzzFrom, int last) {}

    private TimedDebugStrategy(List<Event> events, int exact, FuzzedSteps fuzzed, StepRange range) {
        this.events = events;
        replay = new ScheduleReplay(events, exact);
        this.fuzzed = fuzzed;
        this.range = range;
    }

    /**
     * Returns a strategy that replays the events.
     *
     * @param exact the number of leading events to replay strictly
     * @param lastStep the number of the last step to run
     */
    static TimedDebugStrategy following(List<Event> events, int exact, int lastStep) {
        return new TimedDebugStrategy(events, exact, FuzzedSteps.none(), new StepRange(0, lastStep));
    }

    /** Returns a replay in which {@code fuzzer} chooses the steps that follow step {@code fuzzFrom}. */
    static TimedDebugStrategy exploring(List<Event> events, Strategy fuzzer, int fuzzFrom, int fuzzSteps) {
        return new TimedDebugStrategy(
                events, 0, new FuzzedSteps(fuzzer, fuzzSteps), new StepRange(fuzzFrom, Integer.MAX_VALUE));
    }

    @Override
    public Action choose(World world) {
        if (firstStep.isEmpty()) {
            firstStep = OptionalLong.of(world.history().steps());
        }
        // Recovery phase steps between two rounds are chosen elsewhere, but must be counted too.
        long steps = world.history().steps() - firstStep.getAsLong();
        Action action = steps >= range.fuzzFrom && world.phases().isBeforeRecovery() ? fuzzed.choose(world) : null;
        if (action == null && steps < range.last) {
            action = replay.choose(world);
        }
        return action;
    }

    @Override
    public int divergedAt() {
        return replay.divergence() == null ? -1 : replay.divergence().event() - 1;
    }

    @Override
    public String blockedReason() {
        return replay.divergence() == null ? null : replay.divergence().blockedReason();
    }

    @Override
    public int fuzzedSteps() {
        return fuzzed.count();
    }

    @Override
    public List<TimelineEntry> script(List<StepRecord> happened) {
        List<TimelineEntry> script = new ArrayList<>();
        for (int i = 0; i < happened.size(); i++) {
            if (happened.get(i).chosen()) {
                script.add(new TimelineEntry(happened.get(i).scheduled(), i + 1));
            }
        }
        replay.skipped().forEach(n -> script.add(new TimelineEntry(events.get(n - 1), TimelineEntry.SKIPPED)));
        int reached = replay.reached();
        boolean ended = reached > 0 && At.plain(events.get(reached - 1)) instanceof End;
        if (ended) {
            // Steps added after the end event postpone it.
            long lastNanos = happened.isEmpty() ? 0 : happened.getLast().nanos();
            At end = new At(Math.max(lastNanos, events.get(reached - 1).atNanos()), new End());
            script.add(new TimelineEntry(end, TimelineEntry.NOT_REACHED));
        }
        events.subList(reached, events.size())
                .forEach(event -> script.add(new TimelineEntry(event, TimelineEntry.NOT_REACHED)));
        script.sort(Comparator.comparingLong(entry -> entry.event().atNanos()));
        return List.copyOf(script);
    }
}
