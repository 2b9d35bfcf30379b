package dev.heddle.harness.world.call;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CallStackTest {
    @ParameterizedTest
    @CsvSource({"shop.Bank, lambda$pay$12", "shop.Bank$3, pay", "shop.Bank$, $anonfun$pay$2$adapted",
        "shop.Bank$$anon$1, pay"})
    void aMethodKeepsItsNameIfTheCompilerRenumbersIt(String type, String method) {
        StackTraceElement frame = new StackTraceElement(type, method, "Bank.java", 7);

        assertEquals(List.of("Bank.pay"), CallStack.of(List.of(frame, frame), "", CallingTool.NONE).methods());
    }
}
