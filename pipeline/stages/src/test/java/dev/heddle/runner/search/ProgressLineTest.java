package dev.heddle.runner.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.search.SearchProgress;
import dev.heddle.harness.search.SearchStatistics;
import dev.heddle.harness.search.Tally;
import dev.heddle.harness.search.TimeBudget;
import dev.heddle.harness.search.plan.random.MissingEvidence;
import dev.heddle.harness.search.trial.SearchPhase;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ProgressLineTest {

    private List<String> awaited = List.of("served:GET /");

    private ProgressLine line(TimeBudget budget, long executions) {
        return new ProgressLine(budget, executions, tally -> new MissingEvidence(0, List.of(), false, awaited));
    }

    private static Tally after(long seconds, long executions) {
        return new Tally(executions, 0, 0, 0, SearchStatistics.NONE, TimeUnit.SECONDS.toNanos(seconds));
    }

    @Test
    void aDefaultSearchForetellsWhatItsObligationsNeed() {
        ProgressLine line = line(TimeBudget.DEFAULT, Long.MAX_VALUE);
        assertEquals("running without faults: 20 s, at most 9 min left",
                line.of(new SearchProgress(SearchPhase.WITHOUT_FAULTS, 0, 0), after(20, 0)));
        assertEquals("one fault at each call: 10 of 70 trials, 50 s, about 3 min left",
                line.of(new SearchProgress(SearchPhase.REQUIRED_FAULTS, 10, 70), after(50, 0)));
        SearchProgress later = new SearchProgress(SearchPhase.EXPLORING, 80, 300);
        assertEquals("searching: 2 executions, 80 of 300 trials, 4 min, at most 5 min left to meet served:GET /",
                line.of(later, after(240, 2)));
        awaited = List.of();
        assertEquals("searching: 2 executions, 80 of 300 trials, 45 s, 15 s left", line.of(later, after(45, 2)));
    }

    @Test
    void aNumberOfExecutionsIsExtrapolated() {
        assertEquals("searching: 25 executions, 10 s, about 30 s left",
                line(TimeBudget.UNLIMITED, 100).of(new SearchProgress(SearchPhase.EXPLORING, 0, 0), after(10, 25)));
    }

    @Test
    void theEarlierOfTwoLimitsIsForetold() {
        assertEquals("searching: 500 executions, 10 s, about 10 s left",
                line(TimeBudget.DEFAULT, 1_000).of(new SearchProgress(SearchPhase.EXPLORING, 0, 0), after(10, 500)));
    }
}
