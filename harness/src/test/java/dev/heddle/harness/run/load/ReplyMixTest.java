package dev.heddle.harness.run.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.invariant.Reply;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplyMixTest {
    private static final ReplyKind PRICE = new ReplyKind("Price", false);
    private static final ReplyKind BUSY = new ReplyKind("Busy", false);
    private static final ReplyKind OVER_LIMIT = new ReplyKind("over", true);

    private static ReplyMix mix(int prices, int busy, int overLimit) {
        List<ReplyKind> replies = new ArrayList<>(Collections.nCopies(prices, PRICE));
        replies.addAll(Collections.nCopies(busy, BUSY));
        replies.addAll(Collections.nCopies(overLimit, OVER_LIMIT));
        return ReplyMix.of(replies);
    }

    private static int excess(ReplyMix window, ReplyMix... normal) {
        return window.excessOver(List.of(normal)).values().stream().mapToInt(Integer::intValue).sum();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Stats[errors=0]          |   0 | Stats
            Left(Busy)               |   0 | Left Busy
            Result[status=BUSY]      |   0 | Result BUSY
            Owner[name="Ann", id=N1] |   0 | Owner
            "try again in 3s"        |   0 | try
            42                       |   0 | a value
            deadbeef-17              |   0 | a value
            Error(over the limit)    |  -1 | over
            404 not found            | 404 | status 404
            201 created              | 201 | HTTP
            """)
    void aKindHasNoValues(String text, int status, String name) {
        assertEquals(name, ReplyKind.of(new Reply(text, text, false, status)).name());
    }

    @Test
    void aShareMayVaryByChance() {
        assertEquals(0, excess(mix(52, 0, 28), mix(32, 0, 8)));
    }

    @Test
    void aNewKindIsInExcess() {
        assertEquals(20, excess(mix(60, 20, 0), mix(40, 0, 0)));
    }

    @Test
    void aKnownKindIsInExcessBeyondItsShare() {
        assertEquals(60, excess(mix(0, 0, 80), mix(30, 0, 10)));
    }

    @Test
    void oneNormalPeriodIsEnough() {
        assertEquals(0, excess(mix(0, 80, 0), mix(40, 0, 0), mix(0, 80, 0)));
    }

    @Test
    void fewerRefusalsAreNoExcess() {
        assertEquals(0, excess(mix(80, 0, 0), mix(4, 0, 36)));
    }

    @Test
    void theSharesOfMessagesAreShown() {
        assertEquals("", ReplyMix.of(List.of(ReplyKind.HTTP)).shares());
        assertEquals(" (replies: 100% Busy)", mix(0, 40, 0).shares());
        assertEquals(" (replies: 75% Price, 25% a refusal)", mix(30, 0, 10).shares());
    }
}
