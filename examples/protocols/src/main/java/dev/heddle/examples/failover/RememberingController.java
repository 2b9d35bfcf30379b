package dev.heddle.examples.failover;

import dev.heddle.examples.failover.FailoverProtocol.Report;
import java.util.SortedMap;
import java.util.TreeMap;

/** A controller that keeps each switch's latest report and handles these reports when it takes over. */
final class RememberingController extends Controller {
    private final SortedMap<String, Report> last = new TreeMap<>();

    RememberingController(Post post) {
        super(post);
    }

    @Override
    void reported(Report report) {
        last.put(report.from(), report);
        if (master()) {
            route(report);
        }
    }

    @Override
    void tookOver() {
        last.values().forEach(this::route);
    }
}
