package dev.heddle.examples.failover;

import dev.heddle.examples.failover.FailoverProtocol.Ask;
import dev.heddle.examples.failover.FailoverProtocol.Report;

/** A stateless controller that asks every switch for a report when it takes over. */
final class AskingController extends Controller {
    AskingController(Post post) {
        super(post);
    }

    @Override
    void reported(Report report) {
        if (master()) {
            route(report);
        }
    }

    @Override
    void tookOver() {
        switches().forEach(s -> s.tell(new Ask(), getSelf()));
    }
}
