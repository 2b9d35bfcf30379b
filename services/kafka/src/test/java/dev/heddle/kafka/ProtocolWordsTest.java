package dev.heddle.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashSet;
import java.util.List;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartition;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopic;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProtocolWordsTest {
    private final ProtocolWords words = new ProtocolWords(id -> "", topic -> List.of(), "kafka", new HashSet<>());

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -1 | 3 | finds no committed offset, and skips to offset 3 of orders-0
            -1 | 0 | ''
             3 | 3 | ''
            """)
    void onlyAFirstFetchWithoutACommittedOffsetCanSkipRecords(long committed, long fetched, String expected) {
        words.lookedUp("billing", new OffsetFetchResponseData().setTopics(List.of(new OffsetFetchResponseTopic()
                .setName("orders")
                .setPartitions(List.of(new OffsetFetchResponsePartition().setCommittedOffset(committed))))));

        assertEquals("", skip("shipping", fetched));
        assertEquals(expected, skip("billing", fetched));
        assertEquals("", skip("billing", fetched + 1));
    }

    private String skip(String clientId, long offset) {
        return words.skip(clientId, new FetchRequestData().setTopics(List.of(new FetchTopic().setTopic("orders")
                .setPartitions(List.of(new FetchPartition().setFetchOffset(offset)))))).words();
    }
}
