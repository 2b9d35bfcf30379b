package dev.heddle.debugger;

import dev.heddle.harness.run.StepRecord;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.strategy.Strategy;
import dev.heddle.harness.world.Action;
import dev.heddle.harness.world.ExternalAction;
import dev.heddle.harness.world.Match;
import dev.heddle.harness.world.ReplayableEvent;
import dev.heddle.harness.world.World;
import java.util.ArrayList;
import java.util.List;

/** The debugger's strategy in asynchronous time, whose schedules list every choice. */
final class UntimedPassage implements Passage {
    private final List<Event> exact;
    private final Strategy free;
    private final List<Event> rest;
    private final List<TimelineEntry> entries = new ArrayList<>();
    private int freeLeft;
    private int freelyChosen;
    private int nextExact;
    private int nextRest;
    private int steps;
    private int lost = -1;
    private String hindrance;

    /**
     * @param free the strategy that chooses after the exact events, or null
     * @param freeChoices the maximal number of its choices
     */
    UntimedPassage(List<Event> exact, Strategy free, int freeChoices, List<Event> rest) {
        this.exact = exact;
        this.free = free;
        this.rest = rest;
        freeLeft = free == null ? 0 : freeChoices;
    }

    /** Follows events exactly, and nothing after them. */
    static UntimedPassage exactly(List<Event> events) {
        return new UntimedPassage(events, null, 0, List.of());
    }

    @Override
    public Action choose(World world) {
        if (lost >= 0) {
            return null;
        } else if (nextExact < exact.size()) {
            return followed(world);
        }
        Action action = freeLeft > 0 ? free(world) : null;
        return action == null ? fromRest(world) : action;
    }

    private Action followed(World world) {
        Event event = exact.get(nextExact);
        Action action = Match.EXACT.find(event, world);
        if (action == null) {
            lost = nextExact;
            hindrance = ((ReplayableEvent) event).hindrance(world);
            return null;
        }
        nextExact++;
        done(event);
        return action;
    }

    private Action free(World world) {
        Action action = free.choose(world);
        // Strategies boot every node first, but some are up already.
        for (int i = 0; i < world.size() && action instanceof ExternalAction deed && !deed.possible(world); i++) {
            action = free.choose(world);
        }
        freeLeft = action == null ? 0 : freeLeft - 1;
        if (action != null) {
            freelyChosen++;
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
    public int lost() {
        return lost;
    }

    @Override
    public String hindrance() {
        return hindrance;
    }

    @Override
    public int freelyChosen() {
        return freelyChosen;
    }

    @Override
    public List<TimelineEntry> script(List<StepRecord> happened) {
        List<TimelineEntry> script = new ArrayList<>();
        for (TimelineEntry entry : entries) {
            boolean done = entry.done() && entry.step() <= happened.size();
            script.add(done ? new TimelineEntry(happened.get(entry.step() - 1).event(), entry.step()) : entry);
        }
        rest.subList(nextRest, rest.size())
                .forEach(event -> script.add(new TimelineEntry(event, TimelineEntry.BEYOND)));
        return List.copyOf(script);
    }
}
