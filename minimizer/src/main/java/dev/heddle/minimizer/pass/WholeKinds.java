package dev.heddle.minimizer.pass;

import dev.heddle.harness.event.At;
import dev.heddle.harness.external.Command;
import dev.heddle.harness.external.Settle;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.schedule.Event;
import dev.heddle.minimizer.Candidate;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Matching;
import dev.heddle.minimizer.Pass;
import dev.heddle.minimizer.Proposals;
import java.util.Iterator;

/**
 * A pass that removes all events of one kind, such as all partitions. Most kinds have nothing to do with a violation,
 * and their events are spread over the schedule, so delta debugging would need many more replays for them.
 */
final class WholeKinds implements Pass {
    @Override
    public String name() {
        return "whole kinds";
    }

    @Override
    public Proposals propose(Execution start, Rng order) {
        Iterator<Class<?>> kinds = start.events().stream().map(At::plain)
                .filter(event -> !(event instanceof Command || event instanceof Settle.NextRound || event.last()))
                .filter(event -> start.events().stream().map(At::plain).noneMatch(event::ends))
                .<Class<?>>map(Event::getClass).distinct().iterator();
        return new Proposals() {
            private Execution current = start;

            @Override
            public Candidate next() {
                return kinds.hasNext() ? without(current, kinds.next()) : null;
            }

            @Override
            public void accepted(Execution smaller) {
                current = smaller;
            }
        };
    }

    private static Candidate without(Execution current, Class<?> kind) {
        return Candidate.of(current,
                current.events().stream().filter(event -> !kind.isInstance(At.plain(event))).toList(), Matching.EQUAL);
    }
}
