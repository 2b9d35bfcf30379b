package dev.heddle.examples.bugs;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.strategy.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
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

    @ParameterizedTest
    @MethodSource("ofActors")
    void actorBugIsFoundOnlyInTheAffectedVersion(KnownBug bug) throws IOException {
        String affected = SEARCH.inAffected(bug);
        assertTrue(affected.startsWith("found"), affected);
        String unaffected = SEARCH.inUnaffected(bug);
        assertTrue(bug.unaffected() == null || unaffected.startsWith("silent"), unaffected);
    }

    @ParameterizedTest
    @MethodSource("ofClusters")
    void clusterFailsOnlyWithTheAffectedVersion(KnownBug bug) throws Exception {
        assertInstanceOf(Outcome.Violated.class, SEARCH.replay(bug.scenario(), bug.affected()));
        if (bug.unaffected() != null) {
            assertInstanceOf(Outcome.Passed.class, SEARCH.replay(bug.scenario(), bug.unaffected()));
        }
    }
}
