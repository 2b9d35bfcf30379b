package dev.heddle.minimizer.pass;

import dev.heddle.harness.event.At;
import dev.heddle.harness.external.Command;
import dev.heddle.harness.schedule.Event;
import dev.heddle.minimizer.Candidate;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Matching;
import java.util.ArrayList;
import java.util.List;

/**
 * A pass that moves a call-triggered fault to the start of the last session. The fault then hits one of the
 * session's first calls regardless of timing, so that the steps and events that only served to align the timing can be
 * removed.
 */
final class EarlierFaults extends SweepPass {
    EarlierFaults() {
        super("earlier faults");
    }

    /** Returns the index of the last session start before the given index, or -1. */
    static int lastSession(List<Event> events, int before) {
        int index = before - 1;
        while (index >= 0 && !(At.plain(events.get(index)) instanceof Command command && command.startsSession())) {
            index--;
        }
        return index;
    }

    @Override
    List<Candidate> candidates(Execution current, int index) {
        List<Event> events = current.events();
        int session = lastSession(events, index);
        if (session < 0 || events.get(session).atNanos() == events.get(index).atNanos()) {
            return List.of();
        }
        return At.plain(events.get(index)).earlierForms().stream().map(earlier -> {
            List<Event> changed = new ArrayList<>(events);
            changed.remove(index);
            changed.add(session + 1, new At(events.get(session).atNanos(), earlier));
            return Candidate.of(current, changed, Matching.EQUAL);
        }).toList();
    }
}
