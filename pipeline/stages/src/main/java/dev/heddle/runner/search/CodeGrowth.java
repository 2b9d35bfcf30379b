package dev.heddle.runner.search;

import dev.heddle.harness.invariant.coverage.CodeUnderTest;
import dev.heddle.harness.search.Tally;
import dev.heddle.runner.result.LastGrowth;
import dev.heddle.runner.result.ReachedCode;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** The record of when a search has last reached new code. It is sampled at real-time intervals. */
final class CodeGrowth {
    private final Optional<CodeUnderTest> code;
    /** The code that earlier processes of the search have reached. */
    private Set<String> earlier = Set.of();
    /** The amount of code that this process, and that the whole search, had reached at the last sample. */
    private int reachedHere;
    private int reachedInAll;
    private LastGrowth last = LastGrowth.NONE;

    /** @param code empty if the target's code is not measured */
    CodeGrowth(Optional<CodeUnderTest> code) {
        this.code = code;
    }

    void resume(Set<String> reached, LastGrowth growth) {
        earlier = reached;
        reachedInAll = reached.size();
        last = growth;
    }

    void sample(Tally tally) {
        int here = code.map(CodeUnderTest::countReached).orElse(0);
        if (here == reachedHere) {
            return;
        }
        reachedHere = here;
        // Naming the code takes milliseconds, which only a resumed search has to spend.
        int inAll = earlier.isEmpty() ? here : reached().size();
        if (inAll > reachedInAll) {
            reachedInAll = inAll;
            last = new LastGrowth(tally.executions(), tally.nanos());
        }
    }

    LastGrowth last() {
        return last;
    }

    /** Returns the {@linkplain CodeUnderTest#reached names} of all code that the search has reached. */
    Set<String> reached() {
        Set<String> all = new HashSet<>(earlier);
        code.map(CodeUnderTest::reached).ifPresent(all::addAll);
        return all;
    }

    /** Analyzes the lines that the whole search has run. This takes about a second. */
    ReachedCode lines() {
        if (code.isEmpty()) {
            return ReachedCode.NONE;
        }
        code.get().markReached(earlier);
        return new ReachedCode(code.get().sources(), code.get().executionData(), code.get().remarks());
    }
}
