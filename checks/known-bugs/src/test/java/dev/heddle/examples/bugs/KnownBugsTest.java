package dev.heddle.examples.bugs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.explanationfiles.ExplanationFile;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.TargetFactory;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.runner.ResolvedTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each known bug is found in an affected version of Akka, and nothing is found in a version without the bug. */
class KnownBugsTest {
    private static final KnownBugs SEARCH = new KnownBugs(Path.of(System.getProperty("basedir", "."), "target"));

    static List<KnownBug> ofActors() {
        return KnownBug.OF_ACTORS;
    }

    static List<KnownBug> ofClusters() {
        return KnownBug.OF_CLUSTERS;
    }

    static List<KnownBug> ofAlpakka() {
        return KnownBug.OF_ALPAKKA;
    }

    @ParameterizedTest
    @MethodSource("ofActors")
    void actorBugIsFoundOnlyInTheAffectedVersion(KnownBug bug) throws IOException {
        KnownBugs.Result affected = SEARCH.inAffected(bug);
        assertTrue(affected.isFound(), affected::toString);
        KnownBugs.Result unaffected = SEARCH.inUnaffected(bug);
        assertTrue(bug.unaffected() == null || unaffected.isSilent(), String.valueOf(unaffected));
    }

    @ParameterizedTest
    @MethodSource("ofClusters")
    void clusterFailsOnlyWithTheAffectedVersion(KnownBug bug) throws Exception {
        assertInstanceOf(Outcome.Violated.class, SEARCH.replay(bug.scenario(), bug.affected()));
        if (bug.unaffected() != null) {
            assertInstanceOf(Outcome.Passed.class, SEARCH.replay(bug.scenario(), bug.unaffected()));
        }
    }

    @Test
    void aProxyThatMissesARegainedLeaseIsAKnownDefect() throws Exception {
        Outcome.Violated end = assertInstanceOf(Outcome.Violated.class, SEARCH.replay("RegainedLease", KnownBug.NEW));
        assertEquals("pekko-lease", end.violation().defect().orElseThrow().id());
    }

    @Test
    void soIsALeaseThatIsRegainedOnlyAfterSeveralAttempts() throws Exception {
        String slow = Files.readString(SEARCH.scheduleOf("RegainedLease"))
                .replaceFirst("at 10s fail-call .*", "at 10s slow-peer lease by 30s for 30s")
                .replace("at 20s recovery-phase", "at 60s recovery-phase");
        Outcome end =
                SEARCH.replay("RegainedLease", KnownBug.NEW, ScheduleFormat.parse(slow, "slow", Faults.VOCABULARY));
        assertEquals("pekko-lease", end.defect().orElseThrow().id());
    }

    @Test
    void theLossAtPruningIsRecognized() throws Exception {
        Outcome.Violated end = assertInstanceOf(Outcome.Violated.class, SEARCH.replay("PrunedEntries", KnownBug.NEW));
        assertEquals("pekko-pruning", end.violation().defect().orElseThrow().id());
    }

    @ParameterizedTest
    @MethodSource("ofAlpakka")
    @Tag("slow")
    void rebalanceFailsOnlyWithTheAffectedVersion(KnownBug bug) throws Exception {
        clusterHasItsSavedExplanation(bug);
        assertInstanceOf(Outcome.Passed.class, SEARCH.replay(bug.scenario(), bug.unaffected()));
    }

    /** Explaining these failures takes minutes, so the test runs only with {@code -Dtest.tier=slow}. */
    @ParameterizedTest
    @MethodSource("ofClusters")
    @Tag("slow")
    void clusterHasItsSavedExplanation(KnownBug bug) throws Exception {
        Outcome.Violated end = assertInstanceOf(Outcome.Violated.class, SEARCH.replay(bug.scenario(), bug.affected()));
        Path file = SEARCH.scheduleOf(bug.scenario());
        Schedule schedule = ScheduleFormat.read(file, Faults.VOCABULARY);
        TargetFactory targets = SEARCH.targets(bug.scenario(), bug.affected());
        ExplanationFile.check(file,
                ResolvedTarget.open(() -> targets, schedule.header(), "")
                        .explanation(schedule, end.violation(), Map.of())
                        .lines());
    }
}
