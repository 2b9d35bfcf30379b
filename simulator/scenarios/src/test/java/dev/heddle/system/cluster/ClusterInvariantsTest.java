package dev.heddle.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.api.Scenario;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.world.Stability;
import dev.heddle.system.ScriptedCluster;
import dev.heddle.system.journal.Database;
import dev.heddle.system.journal.Leases;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the invariants that read the members, singletons and downing decisions of a {@link ClusterView}. */
class ClusterInvariantsTest {
    private static final UniqueActor BILLING = new UniqueActor(UniqueActor.Kind.SINGLETON, "billing");
    private static final List<String> ALL = List.of("n1", "n2", "n3");
    private static final KnownMembers ALL_UP =
            new Members(ALL.stream().map(node -> new ClusterMember(node, "Up", true)).toList());

    private final ScriptedCluster cluster = new ScriptedCluster(Scenario.processes(3, () -> {}));
    private final Monitor oneSingleton = new OneAtATime("one-singleton", UniqueActor.Kind.SINGLETON).newMonitor();
    private final Monitor majority = new MajoritySurvives("majority-survives", cluster.scenario).newMonitor();

    private record Members(List<ClusterMember> all) implements KnownMembers {
        @Override
        public boolean exists() {
            return true;
        }

        @Override
        public boolean isEmpty() {
            return all.isEmpty();
        }

        @Override
        public List<String> voting() {
            return all.stream().map(ClusterMember::node).toList();
        }

        @Override
        public long reachable() {
            return all.stream().filter(ClusterMember::reachable).count();
        }
    }

    private static ClusterView view(KnownMembers members, DowningDecision downing) {
        return new ClusterView(members, new ClusterView.Running(List.of(), "east", List::of), downing, false);
    }

    private Violation run(int node, String dataCenter, UniqueActor... actors) {
        var running = new ClusterView.Running(List.of(actors), dataCenter, List::of);
        cluster.show(node, new ClusterView(ALL_UP, running, null, false));
        return oneSingleton.afterStep(cluster, node);
    }

    private static Map<String, ClusterView> allUpWith(UniqueActor... actorsOfFirst) {
        var running = new ClusterView.Running(List.of(actorsOfFirst), "east", List::of);
        return Map.of("n1", new ClusterView(ALL_UP, running, null, false), "n2", view(ALL_UP, null), "n3",
                view(ALL_UP, null));
    }

    @Test
    void aClusterIsStableOnlyIfItsMembersAreTheRunningNodes() {
        StabilityWatch watch = new StabilityWatch(new Database());
        assertEquals(Stability.UNKNOWN, watch.next(Map.of(), true, 0));
        assertEquals(Stability.STABLE, watch.next(allUpWith(), false, 0));
        assertEquals(Stability.CHANGING, watch.next(allUpWith(), true, 0));
        assertEquals(Stability.CHANGING, watch.next(Map.of("n1", view(ALL_UP, null)), false, 0));
    }

    @ParameterizedTest
    @CsvSource({"ENTITY, STABLE", "SINGLETON, CHANGING"})
    void aClusterChangesWhenAnActorStopsAndWhileASingletonIsMissing(UniqueActor.Kind kind, Stability later) {
        StabilityWatch watch = new StabilityWatch(new Database());
        assertEquals(Stability.STABLE, watch.next(allUpWith(new UniqueActor(kind, "job")), false, 0));
        assertEquals(Stability.CHANGING, watch.next(allUpWith(), false, 0));
        assertEquals(later, watch.next(allUpWith(), false, 0));
    }

    @Test
    void aClusterChangesUntilTheLeaseOfACrashedNodeHasExpired() {
        Database database = new Database();
        database.leases().tryAcquire("shard", new Leases.Grant("crashed", 1, 100, () -> false), 0);
        assertEquals(Stability.CHANGING, new StabilityWatch(database).next(allUpWith(), false, 99));
        assertEquals(Stability.STABLE, new StabilityWatch(database).next(allUpWith(), false, 100));
    }

    private void observeFault() {
        assertNull(majority.afterStep(cluster, -1));
    }

    private Violation down(int by, String decision, String... removed) {
        cluster.show(by, view(ALL_UP, new DowningDecision(decision, List.of(removed), ALL)));
        return majority.afterStep(cluster, by);
    }

    @BeforeEach
    void startAllNodes() {
        for (int node = 0; node < cluster.size(); node++) {
            cluster.show(node, view(ALL_UP, null));
            assertNull(majority.afterStep(cluster, node));
        }
    }

    @Test
    void aSingletonMayMoveButNotRunTwice() {
        assertNull(run(0, "east", BILLING));
        assertNull(run(0, "east"));
        assertNull(run(1, "east", BILLING));
        assertEquals("n2 and n3 are both running the singleton billing", run(2, "east", BILLING).detail());
    }

    @Test
    void eachDataCenterHasItsOwnSingleton() {
        assertNull(run(0, "east", BILLING));
        assertNull(run(1, "west", BILLING));
        assertTrue(oneSingleton.judged());
    }

    @Test
    void entitiesAreLeftToTheirOwnInvariant() {
        UniqueActor cart = new UniqueActor(UniqueActor.Kind.ENTITY, "Cart/1");
        assertNull(run(0, "east", cart));
        assertNull(run(1, "east", cart));
        assertFalse(oneSingleton.judged());
    }

    @Test
    void theMajorityMayRemoveANodeThatIsCutOff() {
        cluster.cut(0, 2);
        cluster.cut(1, 2);
        observeFault();
        assertNull(down(0, "DownUnreachable", "n3"));
        assertNull(down(2, "DownReachable", "n3"));
    }

    @Test
    void theMajorityMustNotRemoveItself() {
        cluster.cut(0, 2);
        cluster.cut(1, 2);
        observeFault();
        assertEquals(List.of("n1", "n2"), down(0, "DownReachable", "n1", "n2").nodes());
    }

    @Test
    void anUnstableClusterMayRemoveAllNodes() {
        assertNull(down(0, "DownAll", "n1", "n2", "n3"));
    }

    @Test
    void aMinorityThatHasRemovedItselfIsNoMajorityOfTheRemainingMembers() {
        cluster.crash(0);
        cluster.crash(2);
        observeFault();
        assertNull(down(1, "DownIndirectlyConnected", "n1", "n2", "n3"));

        List<String> itself = List.of("n2");
        cluster.show(1, view(ALL_UP, new DowningDecision("DownSelfQuarantinedByRemote", itself, itself)));
        assertNull(majority.afterStep(cluster, 1));
    }

    @Test
    void theDecisionOfACutOffNodeDoesNotExcuseTheMajority() {
        cluster.cut(0, 2);
        cluster.cut(1, 2);
        observeFault();
        assertNull(down(2, "DownAll", "n1", "n2", "n3"));
        assertEquals(List.of("n1", "n2"), down(0, "DownReachable", "n1", "n2").nodes());
    }

    @Test
    void oneCutLinkLeavesNoHealthyMajorityEvenAfterItHeals() {
        cluster.cut(0, 2);
        observeFault();
        cluster.heal();
        observeFault();
        assertNull(down(1, "DownIndirectlyConnected", "n1", "n3"));
    }

    @Test
    void aRestartedNodeCountsAsFailedUntilTheNextRound() {
        cluster.crash(2);
        observeFault();
        cluster.show(2, view(ALL_UP, null));
        observeFault();
        assertNull(down(0, "DownUnreachable", "n3"));

        majority.nextRound(cluster);
        assertNotNull(down(1, "DownUnreachable", "n3"));
    }

    @Test
    void aChangeOfMembersNamesTheStatusTheReachabilityOrTheRemoval() {
        ClusterView view = view(new Members(
                List.of(new ClusterMember("n1", "Leaving", true), new ClusterMember("n2", "Up", false))), null);
        assertEquals("sees n1 as Leaving", change(view, "n1 Up", "n1 Leaving"));
        assertEquals("sees n2 as unreachable", change(view, "n2 Up", "n2 Up unreachable"));
        assertEquals("removes n3 from its cluster", change(view, "n3 Down"));
    }

    private static String change(ClusterView view, String before, String... after) {
        return view.describeChange(ClusterView.MEMBERS, List.of(before), List.of(after)).words();
    }
}
