import static org.junit.Assert.assertEquals;
import static org.junit.Assert.fail;

import org.junit.Test;
import org.junit.experimental.categories.Category;

public class VisitsTest {
    public interface Broken {}

    private volatile int visits;

    @Test
    public void races() throws InterruptedException {
        new Thread(() -> visits = 1).start();
        Thread.sleep(2);
        assertEquals(1, visits);
    }

    @Test
    @Category(Broken.class)
    public void excludedByCategory() {
        fail();
    }
}
