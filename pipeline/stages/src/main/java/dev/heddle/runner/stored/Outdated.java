package dev.heddle.runner.stored;

import dev.heddle.harness.invariant.Remark;
import java.util.List;
import java.util.Map;

/** The remarks by which a migration keeps the results of an earlier release from passing. */
final class Outdated {
    private Outdated() {}

    /** Adds a remark to an object that has a set of them. The clause follows the words "an earlier release". */
    static void add(ParsedObject withRemarks, String clause) {
        withRemarks.add("remarks", Map.of("topic", Remark.Topic.OUTDATED.name(), "subject", "", "text", clause));
    }

    static void addToTally(ParsedObject tally, String clause) {
        add(tally.object("statistics.coverage"), clause);
    }

    /** Marks a tally from before result version 13 or checkpoint version 2, if it lacks evidence that a pass needs. */
    static void reviewTally(ParsedObject tally) {
        // Without any reply, all commands count as one-way.
        if (tally.number("replies") > 0) {
            addToTally(tally, "did not count the commands that got no reply");
        }
        reviewRemarks(tally.object("statistics.coverage"));
    }

    /** Marks a set of remarks of those versions, if one of them could now be a question. */
    static void reviewRemarks(ParsedObject withRemarks) {
        List<ParsedObject> races = remarksOn("RACE", withRemarks);
        // A remark on a race now means that the user has accepted it.
        withRemarks.removeIf("remarks", races::contains);
        races.forEach(race -> add(withRemarks, "only listed the data race on " + race.string("text")));
        remarksOn("STUCK", withRemarks)
                .forEach(stuck -> add(withRemarks, "only listed the blocked handler " + stuck.string("text")));
    }

    private static List<ParsedObject> remarksOn(String topic, ParsedObject withRemarks) {
        return withRemarks.all("remarks").stream().filter(remark -> remark.string("topic").equals(topic)).toList();
    }

    /** Returns the clause for a violation that was excused before result version 13 and checkpoint version 2. */
    static String excusedBy(String defect) {
        return "excused any violation after the known defect " + defect;
    }
}
