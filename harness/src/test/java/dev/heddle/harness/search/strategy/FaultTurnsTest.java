package dev.heddle.harness.search.strategy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.inject.fault.FaultKind;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Limits;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.Preferences;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.run.replay.Replayer;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.toy.Bug;
import dev.heddle.harness.toy.ToyTarget;
import dev.heddle.harness.world.ServerFaults;
import dev.heddle.harness.world.TargetSystem;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaultTurnsTest {
    private static final Header HEADER = Header.of("toy", 3, 1).withTiming(Timing.SIMULATED);

    /** A toy whose nodes are servers, except {@code n2} and {@code n3}. */
    private record WithServers(ToyTarget toy, ServerFaults serverFaults) implements Target {
        WithServers(int servers, int reactionSeconds, ServerFaults faults) {
            this(ToyTarget.of(2 + servers, Bug.NONE).withReaction(Duration.ofSeconds(reactionSeconds))
                    .withOnStart((world, node) -> node.usesTcp()), faults);
        }

        @Override
        public List<String> nodes() {
            return toy.nodes();
        }

        @Override
        public List<Invariant> invariants() {
            return List.of();
        }

        @Override
        public Preferences preferences() {
            return toy.preferences();
        }

        @Override
        public TargetSystem open(World world) {
            world.nodes().stream().filter(node -> !node.name().matches("n[23]")).forEach(Node::markAsServer);
            return toy.open(world);
        }
    }

    /** Returns the lines of 300 executions, without their times. */
    private static List<String> lines(WithServers target, Set<FaultKind> faults) {
        FuzzSettings settings = new FuzzSettings(target.toy().workload(), 1, 20, faults, Map.of());
        RunOptions options = RunOptions.of(HEADER).withLimits(new Limits(200, Duration.ofSeconds(3).toNanos()));
        List<String> lines = new ArrayList<>();
        try (Coordinator coordinator = new Coordinator(target, List.of(), options)) {
            for (int i = 0; i < 300; i++) {
                new NumberedExecution(1, i).run(coordinator, settings, StepListener.NONE);
                coordinator.events().forEach(event -> lines.add(At.plain(event).line()));
            }
        }
        return lines;
    }

    private static List<String> matching(List<String> lines, String beginning) {
        return lines.stream().filter(Pattern.compile("^" + beginning).asPredicate()).toList();
    }

    @ParameterizedTest
    @CsvSource({"1, 0, 0.1", "5, 0, 0.1", "1, 1, 0.1", "5, 1, 0.1", "5, 1, 0.5", "3, 1, 1"})
    void theShareDoesNotDependOnTheNumberOfServers(int servers, int reactionSeconds, double share) {
        WithServers target = new WithServers(servers, reactionSeconds, new ServerFaults(share, true));
        List<String> faults = matching(lines(target, Set.of(Crash.KIND, Faults.PAUSE)), "(crash|pause)");
        assertEquals(share, (double) matching(faults, "\\S+ n[^23]").size() / faults.size(), 0.05);
    }

    @Test
    void withoutAShareOnlyTheLinksToTheApplicationFail() {
        List<String> lines = lines(new WithServers(2, 1, new ServerFaults(0, true)), Faults.all(NetworkKind.FIFO));
        assertEquals(List.of(), matching(lines, "(?!hold|heal|partition)\\S+ n[14](?! -> n[23])"));
        assertEquals(List.of(), matching(lines, "partition .*\\|.*n4"));
        assertFalse(matching(lines, "cut n1 -> n2").isEmpty());
        assertTrue(lines.contains("partition n1 n3 n4 | n2"));
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void serversAreNotBrokenBeyondTheirPromises(boolean losePower) {
        List<String> lines =
                lines(new WithServers(2, 1, new ServerFaults(0.5, losePower)), Faults.all(NetworkKind.FIFO));
        assertEquals(losePower, !matching(lines, "crash n[14].* with power loss").isEmpty());
        assertEquals(List.of(), matching(lines, "((throw|storage-error) n[14]|reserve n[124])"));
        assertTrue(lines.containsAll(List.of("crash n1", "recover n1", "crash n2 with power loss", "reserve n3")));
    }

    /** The minimizer renames nodes, which must not move such a fault to a server. */
    @ParameterizedTest
    @CsvSource({"1, at 1s crash n1 with power loss", "1, at 1s storage-error n1 read", "1, at 0s reserve n4",
        "0, at 1s crash n1"})
    void aReplayRefusesTheFaultsThatASearchLeavesOut(double share, String line) {
        List<Event> events = Stream.of(line, "at 2s end").map(Faults.VOCABULARY::parse).toList();
        Target target = new WithServers(2, 0, new ServerFaults(share, false));
        try (Replayer replayer = new Replayer(target, List.of(), HEADER)) {
            assertInstanceOf(
                    Outcome.Diverged.class, replayer.strict(new Schedule(HEADER, events), StepListener.NONE).outcome());
        }
    }
}
