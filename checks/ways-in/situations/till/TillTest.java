import dev.heddle.Heddle;
import org.junit.jupiter.api.Test;

class TillTest {
    @Test
    void isNeverOverdrawn() {
        Heddle.settings().executions(10).fuzz(Till::scenario);
    }
}
