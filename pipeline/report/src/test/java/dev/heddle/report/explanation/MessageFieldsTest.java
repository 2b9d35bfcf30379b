package dev.heddle.report.explanation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.invariant.Evidence;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MessageFieldsTest {
    private static final String VOTE = "RequestVote{term=1 candidate=n1 lastLogIndex=0 lastLogTerm=0}";

    private static String shortened(String other) {
        return new MessageFields(Stream.of(VOTE, other), Evidence.NONE).shorten(VOTE);
    }

    @Test
    void omitsOnlyTheEmptyFieldsThatNeverVary() {
        assertEquals("RequestVote{term=1 candidate=n1 lastLogIndex=0 …}",
                shortened(VOTE.replace("Index=0", "Index=4")));
    }

    @Test
    void keepsTheFieldsOfTheOnlyMessageOfItsKind() {
        assertEquals(VOTE, shortened("Other{term=1 lastLogTerm=0}"));
    }
}
