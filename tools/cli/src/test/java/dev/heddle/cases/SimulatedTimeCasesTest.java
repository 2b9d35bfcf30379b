package dev.heddle.cases;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.examples.Bundled;
import dev.heddle.harness.inject.fault.Delay;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.Timing;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A timeout fires only if a reply really takes that long, and the schedule names the reason. */
@Tag("long")
class SimulatedTimeCasesTest {
    private static final Bundled SHOP = Bundled.of(PatientShop.class.getName());

    @Test
    void noTimeoutFiresWithOrdinaryLatencies() {
        SHOP.isSilent(200);
    }

    @Test
    void aTimeoutFiresAfterAListedDelay() {
        Schedule found = SHOP.withFaults(Delay.KIND).find("no-timeout", 1, 1_000);
        assertTrue(found.events().stream().anyMatch(event -> event.line().contains(" delay ")), found.toString());
    }

    @Test
    void anyTimeoutFiresInTheAsynchronousModel() {
        SHOP.in(Timing.ASYNCHRONOUS).find("no-timeout", 1, 1_000);
    }
}
