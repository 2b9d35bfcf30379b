package dev.heddle.report.explanation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeysTest {

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '~', quoteCharacter = '`', textBlock = """
            UPDATE latest SET value = 7 WHERE sensor = 'hall' # hall
            SELECT cents FROM wallets WHERE owner_id = 12     # 12
            GET /orders/7                                     # 7
            Trigger[orderId=58, attempt=3]                    # 58
            Poll(d1, 250)                                     # d1
            Heartbeat{term=3, paid=1}                         # ``
            """)
    void aKeyIsAnIdAndNoOtherNumber(String value, String key) {
        assertEquals(key, String.join(",", Keys.in(Stream.of(value))));
    }

    @Test
    void aNameMayHaveAHyphenBeforeItsNumber() {
        assertEquals(Set.of("order-7"), Keys.in(Stream.of("Ship[id=order-7]")));
    }
}
