package com.example;

import static dev.heddle.api.akka.Actors.node;

import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;

/** One glass, and clients that pour. */
class GlassScenario {
    Scenario glass(Setup setup) {
        boolean spills = setup.bug("spills", "more is taken than the glass holds");
        var glass = node("glass", n -> new Glass(spills));
        return Scenario.of(glass)
                .clientsSend(glass, rng -> "pour")
                .always("never-spills", s -> s.of(glass).drops() <= 3);
    }
}
