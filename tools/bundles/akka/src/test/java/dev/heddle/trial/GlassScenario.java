package dev.heddle.trial;

import static dev.heddle.api.akka.Actors.node;

import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.util.List;
import java.util.Map;

/** One glass, and clients that pour. */
final class GlassScenario {
    static final String SPILLS = "spills";
    static final String HANGS = "hangs";
    static final String THROWS = "throws";

    Scenario glass(Setup setup) {
        boolean careless = setup.option("careless", "", "nobody looks whether the glass is full") != null;
        boolean hurries = setup.bug("hurries", "the careless take too much", Map.of("careless", ""), List.of());
        boolean spills = setup.bug(SPILLS, "more is taken than the glass holds") || hurries && careless;
        boolean hangs = setup.bug(HANGS, "pouring never ends");
        if (setup.bug(THROWS, "the scenario cannot be defined")) {
            throw new IllegalStateException("there is no water");
        }
        var glass = node("glass", n -> new Glass(spills, hangs));
        return Scenario.of(glass)
                .clientsSend(glass, rng -> "pour")
                .always("never-spills", s -> s.of(glass).drops() <= Glass.HOLDS);
    }
}
