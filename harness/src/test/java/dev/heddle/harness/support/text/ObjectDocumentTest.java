package dev.heddle.harness.support.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ObjectDocumentTest {

    private record Average(double value, long count) {}

    @Test
    void aNumberThatJsonLacksBecomesItsText() {
        assertEquals(Map.of("value", "NaN", "count", 0), ObjectDocument.of(new Average(Double.NaN, 0)));
    }
}
