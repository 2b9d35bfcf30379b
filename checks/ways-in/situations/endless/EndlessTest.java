import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A test with so many schedules that it exhausts any time budget. */
class EndlessTest {
    @Test
    void counts() throws InterruptedException {
        AtomicInteger visits = new AtomicInteger();
        List<Thread> visitors = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            visitors.add(new Thread(visits::incrementAndGet));
        }
        visitors.forEach(Thread::start);
        for (Thread visitor : visitors) {
            visitor.join();
        }
    }
}
