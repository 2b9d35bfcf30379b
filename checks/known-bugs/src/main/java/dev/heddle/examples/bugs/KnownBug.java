package dev.heddle.examples.bugs;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A bug in released versions of Akka or Pekko.
 *
 * @param report the public report of the bug
 * @param scenario the simple name of the scenario that triggers the bug
 * @param affected an affected version
 * @param unaffected a version without the bug, or null if there is none under the Apache licence
 * @param remedy scenario options that avoid the bug when testing the {@code unaffected} version
 */
record KnownBug(String report, String scenario, String affected, String unaffected, Map<String, String> remedy) {
    static final String OLD = "2.6.0";
    static final String NEW = "2.6.21";

    /** A version before the fixes in 2.6.15 and 2.6.17. */
    private static final String BEFORE_FIXES = "2.6.14";

    /** Bugs that occur only in a cluster. Each has a saved schedule in the {@code schedules} directory. */
    static final List<KnownBug> OF_CLUSTERS = List.of(
            fixed("akka 28792", "MissingService"),
            fixed("akka 28856", "ForgottenShard"),
            new KnownBug("akka 30217", "ForgottenEntities", BEFORE_FIXES, NEW, Map.of()),
            new KnownBug("akka 30391", "LostMajority", BEFORE_FIXES, NEW, Map.of()),
            new KnownBug("akka 31095", "SlowLeave", NEW, null, Map.of()),
            new KnownBug("akka 31715", "KeptLease", NEW, null, Map.of()),
            new KnownBug("akka.net 8219", "PrunedEntries", NEW, null, Map.of()),
            new KnownBug("akka 32794", "TwoCrashes", NEW, null, Map.of()),
            new KnownBug("akka 32959", "StaleStoreAnswer", NEW, null, Map.of()),
            new KnownBug("akka.net 7315", "RegainedLease", NEW, null, Map.of()),
            new KnownBug("mesmer 85", "StoppedReceptionist", NEW, null, Map.of()));

    static final List<KnownBug> OF_ACTORS = List.of(
            fixed("akka 28196", "SwappedAnswers"),
            fixed("akka 28629", "EventGap"),
            fixed("akka 28831", "StuckStash"),
            fixed("akka 29101", "LostTermination"),
            fixed("akka 31059", "RevivedTimeout"),
            fixed("akka 31461", "ForeignMessage"),
            new KnownBug("akka 32437", "FailedStart", NEW, OLD, Map.of()),
            new KnownBug("pekko 2762", "RestartedProducer", NEW, NEW, Map.of(RestartedProducer.DELIVERED, "0")),
            new KnownBug("akka 32015", "NullMessage", NEW, null, Map.of()));

    /** Alpakka Kafka bugs. Each has a saved schedule. Their executions are slow, so {@code run} skips them. */
    static final List<KnownBug> OF_ALPAKKA = List.of(
            new KnownBug("alpakka-kafka 872", "RevokedRecords", "alpakka-1.1.0", "alpakka-2.0.5", Map.of()),
            new KnownBug("alpakka-kafka 1263", "LostBatch", "alpakka-2.0.5", "alpakka-2.0.6", Map.of()));

    /** The scenarios whose bug shows up as an exception. Others throw exceptions on purpose. */
    static final Set<String> SHOWN_BY_EXCEPTION = Set.of("StaleStoreAnswer");

    /** The ids of the known defects as which Heddle recognizes some of these bugs, by scenario. */
    static final Map<String, String> RECOGNIZED_AS = Map.of(
            "LostMajority", "two-crashes",
            "PrunedEntries", "pekko-pruning",
            "RegainedLease", "pekko-lease",
            "TwoCrashes", "two-crashes");

    private static KnownBug fixed(String report, String scenario) {
        return new KnownBug(report, scenario, OLD, NEW, Map.of());
    }
}
