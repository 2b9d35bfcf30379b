package dev.heddle.join;

import dev.heddle.harness.search.Tally;
import dev.heddle.join.SearchState.Block;
import java.util.function.UnaryOperator;

/**
 * The state of a shared search, with the results of exactly those blocks that it has marked as finished. Both change in
 * one step, so each execution is counted once, whenever a process dies and whichever copy replaces a lost one.
 */
record SharedProgress(SearchState state, Tally results) {
    /** Marks a block as finished and adds its results, unless it is finished already or has another worker by now. */
    SharedProgress finish(Block block, Tally ofBlock) {
        return state.blocks().contains(block) ? new SharedProgress(state.without(block), results.plus(ofBlock)) : this;
    }

    SharedProgress with(UnaryOperator<SearchState> change) {
        return new SharedProgress(change.apply(state), results);
    }
}
