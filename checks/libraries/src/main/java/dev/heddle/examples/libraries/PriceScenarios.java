package dev.heddle.examples.libraries;

import static dev.heddle.api.Fault.CRASH;
import static dev.heddle.api.Property.repliesToEachCommand;
import static dev.heddle.api.pekko.Actors.node;
import static dev.heddle.api.pekko.Actors.typedRef;

import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.time.Duration;

/** The shop as a single actor, and as two processes that run its main method. */
public final class PriceScenarios {
    private PriceScenarios() {}

    static Scenario actor(Setup setup) {
        PriceSource library = library(setup);
        return checked(Scenario.of(node("shop", n -> PriceDesk.create(library))), library, 1);
    }

    static Scenario processes(Setup setup) {
        PriceSource library = library(setup);
        return checked(Scenario.processes(2, () -> PriceDesk.main(library.name())), library, 2).tolerates(CRASH);
    }

    private static PriceSource library(Setup setup) {
        return setup.option("library", "the library used to look up prices", PriceSource.CAFFEINE);
    }

    private static Scenario checked(Scenario scenario, PriceSource library, int shops) {
        return scenario
                .clientsAsk((rng, client) -> new PriceDesk.Ask(rng.between(1, 3), typedRef(client)))
                .maxCommands(10)
                .runsFor(Duration.ofSeconds(20))
                .check(repliesToEachCommand(Duration.ofSeconds(10)))
                .always("prices-are-right",
                        s -> s.all(PriceDesk.class).stream().allMatch(shop -> shop.wrongPrices == 0))
                .eventually("library-did-its-work", Duration.ofMinutes(1), s -> s.all(PriceDesk.class).stream()
                        .filter(shop -> shop.done.containsAll(library.work)).count() == shops);
    }
}
