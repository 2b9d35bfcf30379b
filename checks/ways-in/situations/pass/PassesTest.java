import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PassesTest {
    @Test
    void counts() throws InterruptedException {
        AtomicInteger visits = new AtomicInteger();
        Thread visitor = new Thread(visits::incrementAndGet);
        visitor.start();
        visits.incrementAndGet();
        visitor.join();
        assertEquals(2, visits.get());
    }
}
