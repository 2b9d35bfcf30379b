package dev.heddle.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class CorruptionsTest {
    private record Entry(String key, int value) {}

    private record Store(Entry entry, boolean last, List<String> tags) {}

    @Test
    void eachCopyDiffersInOneValue() {
        List<String> tags = List.of("a");
        assertEquals(
                List.of(new Store(new Entry("w", 1), true, tags), new Store(new Entry("v", 2), true, tags),
                        new Store(new Entry("v", 0), true, tags), new Store(new Entry("v", 1), false, tags)),
                Corruptions.ofRecord(new Store(new Entry("v", 1), true, tags)));
        assertEquals(List.of(new Entry("", 8), new Entry("", 6)), Corruptions.ofRecord(new Entry("", 7)));
        assertEquals(List.of(), Corruptions.ofRecord("text"));
    }
}
