package dev.heddle.system.defect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.world.delivery.Stall;
import dev.heddle.system.defect.MemberState.OwnStatus;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UnformedClusterTest {
    private static final Violation VIOLATION = Violation.of("open", List.of("n1"), "closed").withWords("closed", "why");

    private Duration now = Duration.ofSeconds(100);
    private final ClusterHistory history = new ClusterHistory(() -> now.toNanos());

    private record FixedProbe(MemberState state, List<Stall> stalls) implements MemberHistory.Probe {}

    private MemberHistory start(int uid, OwnStatus status) {
        MemberHistory member = new MemberHistory(new MemberHistory.Identity("n" + uid, "shop", uid),
                new MemberHistory.Timeouts(Duration.ZERO, Duration.ZERO),
                new FixedProbe(new MemberState(status, Set.of()), List.of()));
        history.add(member);
        return member;
    }

    private Violation notedAfter(int seconds) {
        now = now.plusSeconds(seconds);
        return UnformedCluster.note(VIOLATION, history);
    }

    @Test
    void nodesThatHaveNoWayToJoinGetTheUpgradeStep() {
        start(1, OwnStatus.OUTSIDE);
        start(2, OwnStatus.OUTSIDE);

        Violation noted = notedAfter(30);

        assertTrue(noted.advice().startsWith("""
                note: the cluster never formed: n1, n2 did not join one in 30s
                remedy: set cluster.seed-nodes, call Cluster.join, or start Cluster Bootstrap
                """), noted::advice);
        assertTrue(noted.advice().endsWith("\nwhy"), noted::advice);
        assertEquals(VIOLATION, noted.withWords(noted.detail(), "why"), "only the advice differs");
    }

    @Test
    void nodesThatHaveTriedToJoinGetAnotherRemedy() {
        start(1, OwnStatus.OUTSIDE);
        history.add(new ClusterEvent.SeeksCluster());

        String advice = notedAfter(30).advice();

        assertTrue(advice.contains("never formed") && advice.contains("is reachable"), advice);
        assertFalse(advice.contains("set cluster.seed-nodes"), advice);
    }

    @Test
    void aClusterThatHasHadNoTimeGetsNoNote() {
        start(1, OwnStatus.OUTSIDE);

        assertEquals(VIOLATION, notedAfter(9));
    }

    @Test
    void aClusterThatOneNodeIsMissingFromGetsNoNote() {
        start(1, OwnStatus.JOINING);
        start(2, OwnStatus.OUTSIDE);

        assertEquals(VIOLATION, notedAfter(30));
    }

    @Test
    void aClusterThatHasFormedAndIsGoneGetsNoNote() {
        MemberHistory first = start(1, OwnStatus.UP);
        history.add(new ClusterEvent.Formed());
        first.exited(now.toNanos());
        start(2, OwnStatus.OUTSIDE);

        assertEquals(VIOLATION, notedAfter(30));
    }

    @Test
    void aProgramWithoutAClusterGetsNoNote() {
        assertEquals(VIOLATION, notedAfter(30));
    }
}
