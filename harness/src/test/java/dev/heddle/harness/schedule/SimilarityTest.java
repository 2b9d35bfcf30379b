package dev.heddle.harness.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests suggestions for misspelled names. */
class SimilarityTest {
    private static final List<String> KNOWN = List.of(
            "goto", "forget", "fuzz", "n1", "election-safety", "raft-45", "raft-56", "raft-58a");

    /** A wrong digit does not count as a typo, but two swapped digits do. */
    @ParameterizedTest
    @CsvSource({
        "gto,              goto",
        "gtoo,             goto",
        "foo,              none",
        "fooo,             none",
        "fuz,              fuzz",
        "for,              forget",
        "frogt,            forget",
        "n7,               none",
        "m1,               n1",
        "raft-99,          none",
        "raft-59,          none",
        "raft-54,          raft-45",
        "raft45,           raft-45",
        "raft-58,          raft-58a",
        "xy,               none",
        "election-saftey,  election-safety",
        "elektoin-seifty,  election-safety",
        "action,           none",
    })
    void suggestsTheNearestNameIfCloseEnough(String given, String nearest) {
        assertEquals(nearest, Similarity.nearest(given, KNOWN).orElse("none"));
    }
}
