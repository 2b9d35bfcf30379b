package dev.heddle.akka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.run.replay.Replayer;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.loading.TargetClassPath;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Tests which top-level actors restart if they stop only after the recovery phase has begun. */
class LateStopTest {
    private static final TargetClassPath CLASSES = TargetClassPath.open(
            Rig.classPath("(akka-|scala-|config-|reactive-streams|ssl-config).*"), LateStopTest.class.getClassLoader());

    @AfterAll
    static void close() {
        CLASSES.close();
    }

    @Test
    void anActorThatIsStoppingAfterADiskErrorRestarts() {
        assertInstanceOf(Outcome.Passed.class, replay("writer", Timing.ASYNCHRONOUS, "boot server",
                "storage-error server write", "command c1 -> server put", "deliver c1 -> server put #1",
                "recovery-phase 60s"));
    }

    /** The journal's timeout is ten seconds, so it expires just after the first probe. */
    @Test
    void anActorWhoseWriteTimesOutLaterRestarts() {
        assertInstanceOf(Outcome.Passed.class, replay("persister", Timing.SIMULATED, "at 1s slow-service server 30s",
                "at 1s command c1 -> server put", "at 10.995s recovery-phase 60s"));
    }

    @Test
    void anActorThatStopsByItsOwnChoiceStaysStopped() {
        Outcome outcome = replay("quitter", Timing.SIMULATED, "at 1s pause server 1s", "at 3s recovery-phase 60s");
        assertEquals("no-progress", assertInstanceOf(Outcome.Violated.class, outcome).violation().invariant());
    }

    private static Outcome replay(String actor, Timing timing, String... lines) {
        Target target = Rig.target(CLASSES, "apps.Stoppers", 1, NetworkKind.FIFO, Map.of("actor", actor));
        Header header = Header.of("Stoppers", 1, 1).withTiming(timing);
        Schedule schedule = new Schedule(header, Stream.of(lines).map(Faults.VOCABULARY::parse).toList());
        try (Replayer replayer = new Replayer(target, target.invariants(), header)) {
            return replayer.strict(schedule, StepListener.NONE).outcome();
        }
    }
}
