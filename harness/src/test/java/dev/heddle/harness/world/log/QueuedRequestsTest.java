package dev.heddle.harness.world.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.world.log.Note.Site;
import org.junit.jupiter.api.Test;

class QueuedRequestsTest {
    private static final Site FIRST = new Site("Shop.java:10", "commit");
    private static final Site SECOND = new Site("Shop.java:20", "commit");

    private final QueuedRequests requests = new QueuedRequests();

    @Test
    void locatesEqualRequestsThatFollowEachOther() {
        requests.add("COMMIT", FIRST);
        assertEquals(FIRST, requests.sent("COMMIT", Site.NONE));
        requests.add("COMMIT", SECOND);
        assertEquals(SECOND, requests.sent("COMMIT", Site.NONE));
    }

    @Test
    void doesNotGuessBetweenEqualRequestsThatOverlap() {
        requests.add("COMMIT", FIRST);
        requests.add("COMMIT", SECOND);
        assertEquals(Site.NONE, requests.sent("COMMIT", FIRST));
        assertEquals(Site.NONE, requests.sent("COMMIT", FIRST));
    }

    @Test
    void locatesASynchronousRequestAtItsWriter() {
        assertEquals(FIRST, requests.sent("COMMIT", FIRST));
    }
}
