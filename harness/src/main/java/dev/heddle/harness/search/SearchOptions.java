package dev.heddle.harness.search;

import dev.heddle.harness.inject.phase.NextRound;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.strategy.NumberedExecution;
import dev.heddle.harness.search.strategy.Profile;
import java.util.Set;

/**
 * The execution settings and limits of a search.
 *
 * @param header the header of every execution's schedule, with the search's seed
 * @param invariants the ids of the invariants to check
 * @param executions the maximum number of executions
 * @param jobs the number of workers
 * @param keepGoing false to stop at the first violation
 */
public record SearchOptions(
        Header header,
        Set<String> invariants,
        RunOptions run,
        FuzzSettings settings,
        long executions,
        TimeBudget time,
        int jobs,
        boolean keepGoing) {
    public SearchOptions {
        invariants = Set.copyOf(invariants);
    }

    /** Returns true if the results depend on the machine's speed, since the user has set no number of executions. */
    boolean dependsOnTime() {
        return executions == Long.MAX_VALUE || time.equals(TimeBudget.DEFAULT);
    }

    /** Returns the {@link Profile} of the round in which an execution failed, or its sweep trial, in one line. */
    public String profileOf(FailingExecution failing) {
        if (!failing.trial().isEmpty()) {
            return failing.trial();
        }
        long round = failing.schedule().events().stream().filter(event -> At.plain(event) instanceof NextRound)
                .count();
        Profile profile = new NumberedExecution(header.seed(), failing.execution()).profile((int) round);
        return header.timing().simulated() ? profile.forScenario() : profile.forAsynchronousScenario();
    }
}
