package dev.heddle.benchmarks;

import static dev.heddle.api.akka.Actors.node;

import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.util.stream.IntStream;

/** A scenario that runs the ring under Heddle's control, with one token per node. */
final class RingScenario {
    Scenario ring(Setup setup) {
        int nodes = setup.nodes();
        long[] delivered = {0};
        return Scenario.of(IntStream.rangeClosed(1, nodes)
                .mapToObj(i -> node("n" + i,
                        n -> RingActor.props(() -> n.ref("n" + (i % nodes + 1)), delivered)))
                .toList());
    }
}
