package dev.heddle.examples.failover;

import akka.japi.pf.ReceiveBuilder;
import dev.heddle.examples.failover.FailoverProtocol.Ask;
import dev.heddle.examples.failover.FailoverProtocol.Report;
import java.time.Duration;

/**
 * A self-stabilizing controller (Dijkstra 1974). The master polls every switch once a second, so the system recovers
 * from any lost report or rule.
 */
final class StabilizingController extends Controller {
    private static final Duration ROUND = Duration.ofSeconds(1);

    private record Round() {}

    StabilizingController(Post post) {
        super(post);
    }

    @Override
    public void preStart() {
        super.preStart();
        getTimers().startTimerWithFixedDelay("round", new Round(), ROUND);
    }

    @Override
    ReceiveBuilder alsoReceive(ReceiveBuilder messages) {
        return messages.match(Round.class, round -> {
            if (master()) {
                switches().forEach(s -> s.tell(new Ask(), getSelf()));
            }
        });
    }

    @Override
    void reported(Report report) {
        if (master()) {
            route(report);
        }
    }
}
