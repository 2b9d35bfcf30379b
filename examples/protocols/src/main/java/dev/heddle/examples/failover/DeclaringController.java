package dev.heddle.examples.failover;

import dev.heddle.examples.failover.FailoverProtocol.Report;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A declarative controller that derives forwarding rules from its own role and each switch's latest report. Only the
 * master sends rules, and only if they have changed.
 */
final class DeclaringController extends Controller {
    private final SortedMap<String, Report> facts = new TreeMap<>();
    private final SortedMap<String, Integer> told = new TreeMap<>();

    DeclaringController(Post post) {
        super(post);
    }

    @Override
    void reported(Report report) {
        facts.put(report.from(), report);
        derive();
    }

    @Override
    void tookOver() {
        derive();
    }

    private void derive() {
        if (master()) {
            facts.forEach((name, report) -> {
                Integer before = told.put(name, bestPort(report));
                if (before == null || before != bestPort(report)) {
                    route(report);
                }
            });
        }
    }
}
