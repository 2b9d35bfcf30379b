package dev.heddle.examples.raft;

import dev.heddle.harness.run.TargetFactory;
import dev.heddle.raft.config.Bug;
import dev.heddle.raft.config.Need;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The mapping from a bug's requirements to options. Scenario options are enabled automatically with the bug.
 * Command-line options are left to the user, because they select the cluster size and the fault model.
 */
final class Needs {
    private static final Map<Need, String> OPTIONS = Map.of(
            Need.PRE_VOTE, "pre-vote",
            Need.CHECK_QUORUM, "check-quorum",
            Need.LEASE, "lease",
            Need.COMPACTION, "compaction",
            Need.READS_AND_RETRIES, "clients",
            Need.MEMBERSHIP_CHANGES, "admin");
    private static final Map<Need, String> WORDS = Map.of(
            Need.TWO_SERVERS, "--nodes 2",
            Need.THREE_SERVERS, "--nodes 3",
            Need.FIVE_SERVERS, "--nodes 5",
            Need.REORDERING, "--network udp",
            Need.EXCEPTIONS, "--faults exception");

    private Needs() {}

    /** Describes a bug, including the scenario options that it enables and the command-line options it requires. */
    static TargetFactory.Bug seeded(Bug bug) {
        return seeded(bug.id(), bug.summary(), bug.needs());
    }

    static TargetFactory.Bug seeded(String id, String summary, List<Need> needs) {
        SortedMap<String, String> options = new TreeMap<>();
        List<String> words = new ArrayList<>();
        for (Need need : needs) {
            if (WORDS.containsKey(need)) {
                words.add(WORDS.get(need));
            } else {
                options.put(OPTIONS.get(need), need == Need.READS_AND_RETRIES ? "words" : "on");
            }
        }
        return new TargetFactory.Bug(id, summary, options, words);
    }
}
