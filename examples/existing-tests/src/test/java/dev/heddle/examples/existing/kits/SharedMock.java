package dev.heddle.examples.existing.kits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;
import static org.mockito.Mockito.withSettings;

import org.junit.jupiter.api.Test;
import org.mockito.MockMakers;

/** The test expects two consecutive tickets from a mock, but another thread can draw one in between. */
class SharedMock {
    static class Tickets {
        int next() {
            return 0;
        }
    }

    @Test
    void inline() throws InterruptedException {
        drawTwo(MockMakers.INLINE);
    }

    @Test
    void subclass() throws InterruptedException {
        drawTwo(MockMakers.SUBCLASS);
    }

    private static void drawTwo(String maker) throws InterruptedException {
        Tickets tickets = mock(Tickets.class, withSettings().mockMaker(maker));
        when(tickets.next()).thenReturn(1, 2, 3);
        Thread other = new Thread(tickets::next);
        other.start();
        int first = tickets.next();
        int second = tickets.next();
        other.join();
        assertEquals(first + 1, second);
    }
}
