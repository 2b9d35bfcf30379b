package dev.heddle.report.explanation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.world.log.HeapInspector.Kind;
import dev.heddle.harness.world.log.HeapInspector.Origin;
import dev.heddle.harness.world.log.HeapInspector.Value;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StateDifferenceTest {
    private static final Origin ORIGIN = new Origin("app.Pool.idle", List.of("app.Pool.idle"), true);

    /** Returns a snapshot for each string, whose words are the values at a path. */
    private static List<Snapshot> moments(String path, String... moments) {
        return Stream.of(moments).map(words -> Snapshot.of("n1", Stream.of(words.split(" "))
                .map(word -> new Value(path, word, word, Kind.PLAIN, ORIGIN)).toList())).toList();
    }

    private static List<String> between(List<Snapshot> bad, List<Snapshot> good) {
        return StateDifference.between(bad, good, value -> value.key().equals("ann")).stream()
                .map(difference -> difference.words("before")).toList();
    }

    @Test
    void aValueThatLastsAndWasNeverGoodIsShownWithTheGoodOne() {
        assertEquals(List.of("Pool.idle is 0, but was 5 before"),
                between(moments("Pool.idle", "0", "0"), moments("Pool.idle", "5", "5")));
    }

    @Test
    void aValueThatChangesOrWasOnceGoodIsNoDifference() {
        assertEquals(List.of(), between(moments("Pool.idle", "1", "0"), moments("Pool.idle", "5", "5")));
        assertEquals(List.of(), between(moments("Pool.idle", "0", "0"), moments("Pool.idle", "5", "0")));
    }

    @Test
    void countersAndTimesAreTooWeak() {
        assertEquals(List.of(), between(moments("Pool.idle", "9", "9"), moments("Pool.idle", "1", "2")));
        assertEquals(List.of(), between(moments("Pool.idle", "1767225600000"), moments("Pool.idle", "0")));
    }

    @Test
    void aValueMayBeInThePartOfACollectionThatWasNotRead() {
        assertEquals(List.of(), between(moments("Pool.idle[]", "cy " + Value.MORE), moments("Pool.idle[]", "ann cy")));
    }

    @Test
    void aMissingValueCountsIfTheViolationMentionsIt() {
        assertEquals(List.of("Pool.idle[] lacks ann, which it had before"),
                between(moments("Pool.idle[]", "cy"), moments("Pool.idle[]", "ann bob cy")));
    }
}
