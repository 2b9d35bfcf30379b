package dev.heddle.harness.run.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.toy.Bench;
import dev.heddle.harness.toy.Script;
import dev.heddle.harness.world.Preemptions;
import dev.heddle.harness.world.thread.Granularity;
import dev.heddle.harness.world.thread.Site;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PreemptionSitesTest {
    private final Schedule schedule = Script.schedule("""
            preempt n1 at Handler.java:9 before read orders
            preempt n1 at Account.java:55 before sync
            """);
    private final List<NumberedEvent> events = NumberedEvent.allOf(schedule);
    private final PreemptionSites sites = new PreemptionSites(schedule);

    /** Runs code in which both lines have moved, and a second lock has taken the number of the first. */
    @BeforeEach
    void observe() {
        Bench bench = new Bench(1, NetworkKind.FIFO, Timing.ASYNCHRONOUS);
        PreemptionSites.Observer observer = sites.newObserver();
        events.forEach(event -> observer.begin(event.number(), (Preempt) event.event(), bench.world));
        for (Site site : List.of(site("Handler.java:9", "name"), site("Handler.java:11", "orders"),
                site("Account.java:55", ""), site("Account.java:56", "balance"), site("Account.java:57", ""))) {
            bench.world.preemptions()
                    .reach(new Preemptions.Reached(bench.at("n1"), site, site, Preemptions.Sharing.SHARED), () -> true);
        }
    }

    private static Site site(String location, String variable) {
        return new Site(location, variable, false, Granularity.MEMORY);
    }

    private static List<String> locations(List<NumberedEvent> moved) {
        return moved.stream().map(event -> ((Preempt) event.event()).location()).toList();
    }

    @Test
    void aPreemptionGoesToItsAccess() {
        assertEquals(List.of("Handler.java:11", "Account.java:55"), locations(sites.follow(events)));
    }

    @Test
    void theFirstAlternativeIsAnEqualOperationOfAnyPreemption() {
        assertEquals(List.of("Handler.java:11", "Account.java:57"), locations(sites.alternative(events, 1)));
    }
}
