package dev.heddle.runner.run;

import dev.heddle.harness.invariant.KnownDefect;
import dev.heddle.runner.result.SearchSummary;
import dev.heddle.runner.save.AcceptedFailures;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the accepted entries that were probably meant for a failure which a search has reported all the same. */
final class OutdatedEntries {
    private static final String REMEDY = "delete it, and accept the failure again with writeAccepted";

    private OutdatedEntries() {}

    /** Returns a message for each such entry. Signatures change with the code, and with the release of Heddle. */
    static List<String> of(SearchSummary search, AcceptedFailures accepted) {
        List<String> reported = Stream.concat(search.failures().stream(), search.questions().stream())
                .flatMap(failure -> failure.violation().stream()).map(violation -> violation.invariant()).toList();
        Set<String> seen = search.tally().statistics().signatures().keySet();
        List<String> messages = new ArrayList<>();
        for (String listed : search.setup().accepted().listed().stream().sorted().toList()) {
            boolean hasMatched =
                    seen.stream().anyMatch(one -> one.equals(listed) || KnownDefect.widened(one).equals(listed));
            if (!hasMatched && reported.contains(propertyOf(listed))) {
                messages.add("the accepted entry '" + listed + "' may be outdated: it matched nothing, and its property"
                        + " has failed in another way; if that is the same bug, " + REMEDY);
            }
        }
        // The first lists had a cause on each line, which is now read as the name of a scenario.
        accepted.entries().forEach((name, entry) -> {
            if (entry.failures().isEmpty() && reported.contains(propertyOf(name))) {
                messages.add("the line '" + name + "' in " + accepted.file() + " is outdated, and accepts nothing; "
                        + REMEDY);
            }
        });
        return messages;
    }

    private static String propertyOf(String signature) {
        return signature.split("[: ]", 2)[0];
    }
}
