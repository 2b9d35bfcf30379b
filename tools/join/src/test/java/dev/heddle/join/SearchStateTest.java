package dev.heddle.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.join.SearchState.Block;
import dev.heddle.join.SearchState.Request;
import dev.heddle.report.json.JsonMapper;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SearchStateTest {
    private static final SearchState TWO_BLOCKS =
            next(next(SearchState.begin(100), "a", null, 10), "b", null, 20);

    private static SearchState next(SearchState state, String worker, Block finished, long size) {
        return state.without(finished).assign(new Request(worker, size, 7), other -> true);
    }

    @Test
    void workersGetBlocksInOrder() {
        assertEquals(List.of(new Block(0, 10, "a"), new Block(10, 30, "b")), TWO_BLOCKS.blocks());
        SearchState next = next(TWO_BLOCKS, "a", new Block(0, 10, "a"), 1000);
        assertEquals(new Block(30, 100, "a"), next.block("a").orElseThrow());
    }

    @Test
    void workerThatAsksTwiceKeepsItsBlock() {
        assertEquals(TWO_BLOCKS, next(TWO_BLOCKS, "a", null, 10));
    }

    @Test
    void blockOfVanishedWorkerIsTakenOver() {
        SearchState next = TWO_BLOCKS.assign(new Request("c", 5, 7), worker -> !worker.equals("a"));
        assertEquals(new Block(0, 10, "c"), next.block("c").orElseThrow());
        assertTrue(next.block("a").isEmpty());
    }

    @Test
    void lastFindEndsTheSearchWhenLowerBlocksAreFinished() {
        SearchState found = TWO_BLOCKS.withLastFailure("kind", 15);
        assertFalse(found.isFinished(), "execution 9 may find something, too");
        SearchState finished = next(found, "a", new Block(0, 10, "a"), 10);
        assertTrue(next(finished, "b", new Block(10, 30, "b"), 10).isFinished());
    }

    @Test
    void lowestExecutionOfEachKindIsKept() {
        SearchState found = TWO_BLOCKS.withFailure("x", 15).withFailure("y", 12).withFailure("x", 3);
        assertEquals(Map.of("x", 3L, "y", 12L), found.failures());
    }

    @Test
    void noBlockIsGivenOutAfterTheTimeIsUp() {
        SearchState late = TWO_BLOCKS.stopAssigning(0);
        assertFalse(late.isFinished());
        SearchState finished = next(late, "a", new Block(0, 10, "a"), 10);
        assertTrue(next(finished, "b", new Block(10, 30, "b"), 10).isFinished());
    }

    @Test
    void textRoundTrips() {
        SearchState state = TWO_BLOCKS.withFailure("one two", 12);
        assertEquals(state, JsonMapper.DEFAULT.read(JsonMapper.DEFAULT.write(state), SearchState.class));
    }
}
