package dev.heddle.examples.failover;

import dev.heddle.examples.failover.FailoverProtocol.Commit;
import dev.heddle.examples.failover.FailoverProtocol.Promoted;
import dev.heddle.examples.failover.FailoverProtocol.Report;

/**
 * A controller that treats each report as a transaction and commits it together with the resulting rule. A master crash
 * aborts open transactions, and the switches retry them with the new master.
 */
final class TransactionalController extends Controller {
    TransactionalController(Post post) {
        super(post);
    }

    @Override
    void reported(Report report) {
        if (master()) {
            route(report);
            switchNamed(report.from()).tell(new Commit(report.number()), getSelf());
        }
    }

    @Override
    void tookOver() {
        switches().forEach(s -> s.tell(new Promoted(), getSelf()));
    }
}
