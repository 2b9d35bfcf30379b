import dev.heddle.Heddle;
import org.junit.jupiter.api.Test;

class NeverComesUpTest {
    @Test
    void starts() {
        Heddle.settings().executions(10).fuzz(NeverComesUp::scenario);
    }
}
