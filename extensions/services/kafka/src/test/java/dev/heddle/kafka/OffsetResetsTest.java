package dev.heddle.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OffsetResetsTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final OffsetResets resets = new OffsetResets();

    @ParameterizedTest
    @CsvSource({"-1, 3, 3, true", "-1, 3, 2, false", "-1, , 3, false", "3, 3, 3, false"})
    void aResetIsAFirstFetchFromTheEndWithoutACommittedOffset(long committed, Long end, long fetched, boolean reset) {
        resets.foundCommitted("billing", ORDERS, committed);
        if (end != null) {
            resets.foundLatest("billing", ORDERS, end);
        }

        assertFalse(resets.fetches("shipping", ORDERS, fetched));
        assertEquals(reset, resets.fetches("billing", ORDERS, fetched));
        assertFalse(resets.fetches("billing", ORDERS, fetched));
    }
}
