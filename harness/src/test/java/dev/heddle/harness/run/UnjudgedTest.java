package dev.heddle.harness.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.replay.ScheduleReplay;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.toy.Bug;
import dev.heddle.harness.toy.Script;
import dev.heddle.harness.toy.ToyTarget;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** An invariant that had nothing to check in any execution is reported. */
class UnjudgedTest {
    private static final String BOOT = "boot n1\n";
    private static final String COMMAND = "boot n1\ncommand c1 -> n1 put 0\n";

    /** An invariant that never fails and reads some part of the cluster after each step. */
    private record Reading(String id, Consumer<Cluster> part) implements Invariant {
        @Override
        public Monitor newMonitor() {
            return (cluster, acted) -> {
                part.accept(cluster);
                return null;
            };
        }
    }

    private static Set<String> unjudged(Invariant invariant, String... scripts) {
        try (Coordinator coordinator = new Coordinator(
                ToyTarget.of(2, Bug.NONE), List.of(invariant), RunOptions.on(NetworkKind.FIFO))) {
            for (String script : scripts) {
                coordinator.run(1, ScheduleReplay.lenient(Script.events(script)), StepListener.NONE);
            }
            List<String> checked = Remark.Topic.CHECKED.textsIn(coordinator.world().port().takeRemarks());
            return checked.contains(invariant.id()) ? Set.of() : Set.of(invariant.id());
        }
    }

    @Test
    void withoutAnyExecutionNothingIsJudged() {
        assertEquals(Set.of("a"), unjudged(new Reading("a", cluster -> {})));
    }

    @Test
    void statesThatWereNeverShownCannotBeJudged() {
        Invariant second = new Reading("second", cluster -> cluster.view(1));
        assertEquals(Set.of("second"), unjudged(second, BOOT, COMMAND));
        assertEquals(Set.of(), unjudged(second, BOOT, "boot n2\n", BOOT));
    }

    @Test
    void commandsThatWereNeverSentCannotBeJudged() {
        Invariant asked = new Reading("asked", Cluster::clients);
        assertEquals(Set.of("asked"), unjudged(asked, BOOT));
        assertEquals(Set.of(), unjudged(asked, COMMAND));
    }

    @Test
    void theAbsenceOfAFailureIsJudged() {
        assertEquals(Set.of(), unjudged(new Reading("a", Cluster::failure), BOOT));
    }

    @Test
    void aMonitorCanSayThatItJudgedNothing() {
        Invariant idle = new Invariant() {
            @Override
            public String id() {
                return "idle";
            }

            @Override
            public Monitor newMonitor() {
                return new Monitor() {
                    @Override
                    public Violation afterStep(Cluster cluster, int acted) {
                        NodeView view = cluster.view(0);
                        assertFalse(view == null);
                        return null;
                    }

                    @Override
                    public boolean judged() {
                        return false;
                    }
                };
            }
        };
        assertEquals(Set.of("idle"), unjudged(idle, BOOT));
    }
}
