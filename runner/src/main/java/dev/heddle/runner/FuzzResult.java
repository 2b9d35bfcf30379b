package dev.heddle.runner;

import dev.heddle.harness.fuzz.CampaignOptions;
import dev.heddle.harness.fuzz.CampaignResult;
import dev.heddle.harness.schedule.Quantity;
import dev.heddle.runner.process.ExitCode;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The result of a search.
 *
 * @param nanosToFind the time from the start of the search to its first find, or to its end if there is none
 * @param unchecked the properties and behavior that the search never exercised
 * @param finds the finds in the order of their executions
 * @param report the page about the primary find, or null
 */
public record FuzzResult(
        CampaignOptions options, CampaignResult campaign, long nanosToFind, Unchecked unchecked,
        List<SavedFind> finds, Path report) {

    /** Returns the find that decides the result of the run, if there is one. */
    public Optional<SavedFind> primary() {
        return primary(finds);
    }

    static Optional<SavedFind> primary(List<SavedFind> finds) {
        return finds.stream().min(Comparator.comparingInt(find -> ExitCode.rank(find.exit())));
    }

    /** Returns one line for each invariant that reached a limit in some executions. */
    public List<String> undecided() {
        return campaign.tally().undecided().entrySet().stream()
                .map(count -> count.getKey() + ": undecided in " + Quantity.of(count.getValue(), "execution")
                        + " (a search or a fair end reached its limit)")
                .toList();
    }
}
