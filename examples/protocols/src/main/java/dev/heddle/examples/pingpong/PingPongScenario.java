package dev.heddle.examples.pingpong;

import static dev.heddle.api.akka.Actors.node;

import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;

/** Two nodes, {@code ping} and {@code pong}. The number of balls returned must not exceed the number served. */
final class PingPongScenario {
    Scenario pingPong(Setup setup) {
        boolean eager = setup.bug("pong-eager", "pong returns every third ball twice");
        var ping = node("ping", n -> new Ping(n.ref("pong")));
        return Scenario.of(ping, node("pong", n -> new Pong(eager)))
                .clientsSend(ping, rng -> "serve")
                .always("no-ball-from-nowhere", s -> s.of(ping).returned() <= s.of(ping).served());
    }
}
