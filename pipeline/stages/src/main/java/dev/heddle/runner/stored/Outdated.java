package dev.heddle.runner.stored;

import dev.heddle.harness.invariant.Remark;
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

    /** Returns the clause for a violation that was excused before result version 13 and checkpoint version 2. */
    static String excusedBy(String defect) {
        return "excused any violation after the known defect " + defect;
    }
}
