package dev.heddle.harness.strategy;

import dev.heddle.harness.fault.Boot;
import dev.heddle.harness.fault.End;
import dev.heddle.harness.fault.ScaleOut;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.world.Action;
import dev.heddle.harness.world.At;
import dev.heddle.harness.world.Match;
import dev.heddle.harness.world.Node;
import dev.heddle.harness.world.World;
import java.util.ArrayList;
import java.util.List;

/**
 * Starts all nodes, and follows the interventions of a schedule in simulated time. Everything else follows from the
 * seed.
 */
public final class TimedReplay implements Strategy {
    private final List<Event> events;
    private final int exact;
    private int booted;
    private int next;
    private final List<Integer> skipped = new ArrayList<>();
    private Divergence divergence;

    /** @param exact the number of leading events to replay strictly; later events are skipped if impossible */
    public TimedReplay(List<Event> events, int exact) {
        this.events = events;
        this.exact = exact;
    }

    @Override
    public Action choose(World world) {
        while (booted < world.size() && !reservesNext(world)) {
            Node node = world.nodes().get(booted++);
            if (node.incarnation() == 0 && !node.reserved()) {
                return new Boot(node.name());
            }
        }
        while (next < events.size() && divergence == null) {
            At event = (At) events.get(next);
            long nanos = World.EPOCH_NANOS + event.nanos();
            if (world.time().nextNanos() <= nanos) {
                return world.time().next();
            }
            next++;
            if (event.event() instanceof End) {
                return null;
            }
            boolean late = nanos < world.nowNanos();
            Action action = late ? null : event.find(world, next <= exact ? Match.EXACT : Match.EARLIEST);
            if (action != null) {
                return action;
            } else if (next <= exact) {
                String hindrance = late ? "the time has passed" : event.hindrance(world);
                divergence = new Divergence(next, event.line(), hindrance, List.of());
            } else {
                skipped.add(next);
            }
        }
        return null;
    }

    /** Returns true if the next event keeps a node from starting. */
    private boolean reservesNext(World world) {
        return next < events.size() && events.get(next).atNanos() == 0
                && At.plain(events.get(next)) instanceof ScaleOut.Reserve reserve && reserve.possible(world);
    }

    /** Returns the event that was not possible, or null. */
    public Divergence divergence() {
        return divergence;
    }

    /** Returns the places in the schedule, from 1, of the events skipped so far. */
    public List<Integer> skipped() {
        return List.copyOf(skipped);
    }

    /** Returns the number of events that were performed, skipped or not possible so far. */
    public int reached() {
        return next;
    }
}
