package dev.heddle.debugger;

import dev.heddle.harness.inject.BlockedReason;
import dev.heddle.harness.inject.ExternalAction;
import dev.heddle.harness.inject.Match;
import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.run.trace.StepRecord;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.world.World;
import java.util.ArrayList;
import java.util.List;

/** The debugger's strategy for asynchronous time, where schedules list every choice. */
final class UntimedDebugStrategy implements DebugStrategy {
    private final List<Event> exact;
    private final FuzzedSteps fuzzed;
    private final List<Event> rest;
    private final List<TimelineEntry> entries = new ArrayList<>();
    private int nextExact;
    private int nextRest;
    private int steps;
    private int divergedAt = -1;
    private String blockedReason;

    /**
     * @param fuzzer the strategy that takes over after the strictly replayed events, or null
     * @param fuzzSteps the maximum number of steps that it chooses
     */
    UntimedDebugStrategy(List<Event> exact, Strategy fuzzer, int fuzzSteps, List<Event> rest) {
        this.exact = exact;
        this.rest = rest;
        fuzzed = fuzzer == null ? FuzzedSteps.none() : new FuzzedSteps(world -> fuzz(fuzzer, world), fuzzSteps);
    }

    /** Replays exactly these events, then stops. */
    static UntimedDebugStrategy exactly(List<Event> events) {
        return new UntimedDebugStrategy(events, null, 0, List.of());
    }

    @Override
    public Action choose(World world) {
        if (divergedAt >= 0) {
            return null;
        } else if (nextExact < exact.size()) {
            return followed(world);
        }
        Action action = fuzzed.choose(world);
        return action == null ? fromRest(world) : action;
    }

    private Action followed(World world) {
        Event event = exact.get(nextExact);
        Action action = Match.EXACT.find(event, world);
        if (action == null) {
            divergedAt = nextExact;
            blockedReason = BlockedReason.of(event, world);
            return null;
        }
        nextExact++;
        done(event);
        return action;
    }

    private Action fuzz(Strategy fuzzer, World world) {
        Action action = fuzzer.choose(world);
        // Strategies boot every node first, but some are already up.
        for (int i = 0; i < world.size() && action instanceof ExternalAction event && !event.possible(world); i++) {
            action = fuzzer.choose(world);
        }
        if (action != null) {
            done(action.toEvent());
        }
        return action;
    }

    private Action fromRest(World world) {
        while (nextRest < rest.size()) {
            Event event = rest.get(nextRest++);
            Action action = Match.EARLIEST.find(event, world);
            if (action != null) {
                done(event);
                return action;
            }
            entries.add(new TimelineEntry(event, TimelineEntry.SKIPPED));
        }
        return null;
    }

    private void done(Event event) {
        entries.add(new TimelineEntry(event, ++steps));
    }

    @Override
    public int divergedAt() {
        return divergedAt;
    }

    @Override
    public String blockedReason() {
        return blockedReason;
    }

    @Override
    public int fuzzedSteps() {
        return fuzzed.count();
    }

    @Override
    public List<TimelineEntry> script(List<StepRecord> happened) {
        List<TimelineEntry> script = new ArrayList<>();
        for (TimelineEntry entry : entries) {
            boolean done = entry.done() && entry.step() <= happened.size();
            script.add(done ? new TimelineEntry(happened.get(entry.step() - 1).event(), entry.step()) : entry);
        }
        rest.subList(nextRest, rest.size())
                .forEach(event -> script.add(new TimelineEntry(event, TimelineEntry.NOT_REACHED)));
        return List.copyOf(script);
    }
}
