import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class FlakyTest {
    private volatile int visits;

    @Test
    void races() throws InterruptedException {
        new Thread(() -> visits = 1).start();
        Thread.sleep(2);
        assertEquals(1, visits);
    }
}
