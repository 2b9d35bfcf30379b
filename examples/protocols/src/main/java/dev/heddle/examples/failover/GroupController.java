package dev.heddle.examples.failover;

import akka.japi.pf.ReceiveBuilder;
import dev.heddle.examples.failover.FailoverProtocol.Acted;
import dev.heddle.examples.failover.FailoverProtocol.Report;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A controller in a virtually synchronous group (Birman and Joseph 1987). The master handles each report. The standby
 * buffers the report until the master confirms it, and handles any unconfirmed reports when it takes over.
 *
 * <p>The first membership view contains both controllers; the second contains only the survivor. A crash notification
 * arrives after all messages from the crashed controller, so messages sent in one view arrive before the next begins.
 */
final class GroupController extends Controller {
    private final SortedMap<String, Report> held = new TreeMap<>();
    private final SortedMap<String, Integer> acted = new TreeMap<>();

    GroupController(Post post) {
        super(post);
    }

    @Override
    void reported(Report report) {
        if (master()) {
            route(report);
            if (!alone()) {
                peer().tell(new Acted(report), getSelf());
            }
        } else if (report.number() > acted.getOrDefault(report.from(), 0)) {
            held.put(report.from(), report);
        }
    }

    @Override
    ReceiveBuilder alsoReceive(ReceiveBuilder messages) {
        return messages.match(Acted.class, message -> {
            Report done = message.report();
            acted.merge(done.from(), done.number(), Math::max);
            held.computeIfPresent(done.from(), (from, report) -> report.number() > done.number() ? report : null);
        });
    }

    @Override
    void tookOver() {
        held.values().forEach(this::route);
        held.clear();
    }
}
