import dev.heddle.Heddle;
import org.junit.jupiter.api.Test;

class StaleLockTest {
    @Test
    void starts() {
        Heddle.settings().executions(10).faults().fuzz(StaleLock::scenario);
    }
}
