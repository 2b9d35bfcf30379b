package dev.heddle.harness.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.inject.fault.FaultKind;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.inject.fault.Outage;
import dev.heddle.harness.inject.fault.Shutdown;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.replay.Replayer;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.toy.Bug;
import dev.heddle.harness.toy.StoppableProcess;
import dev.heddle.harness.toy.ToyTarget;
import dev.heddle.harness.world.TargetSystem;
import dev.heddle.harness.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests what becomes of a violation when the three nodes of a cluster are shut down one after another. */
class WholeShutdownTest {
    private static final String QUESTION = "question remembers after all nodes were shut down";

    /** The invariant that a number of nodes are ready, once all have started. */
    private record Quorum(String id, int least, boolean builtIn) implements Invariant {
        @Override
        public Monitor newMonitor() {
            return (cluster, acted) -> {
                long ready = IntStream.range(0, cluster.size()).filter(cluster::isReady).count();
                return cluster.faultFree() || ready >= least ? null : Violation.of(id, List.of(), "too few nodes");
            };
        }
    }

    /** An invariant that is violated at the end of each execution. */
    private record Broken(String id, boolean builtIn) implements Invariant {
        @Override
        public Monitor newMonitor() {
            return new Monitor() {
                @Override
                public Violation afterStep(Cluster cluster, int acted) {
                    return null;
                }

                @Override
                public Violation atEnd(Cluster cluster, boolean afterRecovery) {
                    return Violation.of(id, List.of(), "broken");
                }
            };
        }
    }

    private record Processes(List<Invariant> invariants, Set<FaultKind> faults) implements Target {
        @Override
        public List<String> nodes() {
            return List.of("n1", "n2", "n3");
        }

        @Override
        public TargetSystem open(World world) {
            return ToyTarget.of(3, Bug.NONE).open(world);
        }
    }

    @Test
    void aChosenPropertyIsAQuestion() {
        assertEquals(List.of(QUESTION), findings(Set.of(Shutdown.KIND), new Quorum("remembers", 1, false)));
    }

    @Test
    void aQuestionHidesNoOtherPropertyOfItsStep() {
        assertEquals(List.of(QUESTION, QUESTION.replace("remembers", "serves")),
                findings(Set.of(Shutdown.KIND), new Quorum("remembers", 1, false), new Quorum("serves", 1, false)));
    }

    @Test
    void aQuestionHidesNoOtherFinalCheck() {
        assertEquals(List.of(QUESTION, "failure built-in"),
                findings(Set.of(Shutdown.KIND), new Broken("remembers", false), new Broken("built-in", true)));
    }

    @Test
    void itIsAFailureIfOutagesAreTolerated() {
        assertEquals(List.of("failure remembers"),
                findings(Set.of(Shutdown.KIND, Outage.KIND), new Quorum("remembers", 1, false)));
    }

    @Test
    void itIsAFailureWhileANodeStillServes() {
        assertEquals(List.of("failure remembers"), findings(Set.of(Shutdown.KIND), new Quorum("remembers", 2, false)));
    }

    @Test
    void aBuiltInPropertyStillFailsAfterTheQuestion() {
        assertEquals(List.of(QUESTION, "failure built-in"),
                findings(Set.of(Shutdown.KIND), new Quorum("remembers", 1, false), new Quorum("built-in", 1, true)));
    }

    private static List<String> findings(Set<FaultKind> faults, Invariant... invariants) {
        Target target = new Processes(List.of(invariants), faults);
        Header header = Header.of("processes", 3, 1).withTiming(Timing.ASYNCHRONOUS);
        Schedule schedule = new Schedule(header, Stream.of("boot n1", "boot n2", "boot n3", "shutdown n1",
                "shutdown n2", "shutdown n3", "crash n3").map(Faults.VOCABULARY::parse).toList());
        try (Replayer replayer = new Replayer(target, target.invariants(), header)) {
            Outcome outcome = replayer.strict(schedule, (action, world) -> StoppableProcess.runOnEachNode(world))
                    .outcome();
            List<String> findings = new ArrayList<>();
            replayer.coordinator().world().port().findings()
                    .forEach(finding -> findings.add("question " + finding.violation().signature()));
            if (outcome instanceof Outcome.Violated violated) {
                findings.add("failure " + violated.violation().signature());
            }
            return findings;
        }
    }
}
