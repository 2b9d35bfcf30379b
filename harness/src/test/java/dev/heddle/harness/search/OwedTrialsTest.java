package dev.heddle.harness.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.sweep.Matrix;
import dev.heddle.harness.search.sweep.Matrix.CellStatus;
import dev.heddle.harness.search.sweep.Sweep;
import dev.heddle.harness.search.sweep.SweepContext;
import dev.heddle.harness.toy.ToyMessage;
import dev.heddle.harness.world.TargetSystem;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Node;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OwedTrialsTest {
    private static final RunOptions RUN = RunOptions.on(NetworkKind.FIFO).withTiming(Timing.SIMULATED);

    private final Forwarder target = new Forwarder();
    private final FuzzSettings settings = new FuzzSettings(target.workload(), 1, 1, Faults.of(NetworkKind.FIFO),
            Map.of(), FuzzSettings.ROLLOUT_GAP, 1);

    /** A system in which a command causes four calls. */
    private static final class Forwarder implements Target, TargetSystem {
        private World world;
        private int commandsToIgnore;

        @Override
        public List<String> nodes() {
            return List.of("n1", "n2");
        }

        @Override
        public List<Invariant> invariants() {
            return List.of();
        }

        @Override
        public Workload workload() {
            return (count, rng) -> new Workload.Draw("Pay");
        }

        @Override
        public TargetSystem open(World opened) {
            world = opened;
            return this;
        }

        @Override
        public Message command(Endpoint client, Node node, String text, int operation) {
            return new ToyMessage(client, node.endpoint(), text, command -> forward(node));
        }

        private void forward(Node node) {
            if (commandsToIgnore > 0) {
                commandsToIgnore--;
                return;
            }
            Endpoint peer = world.nodes().get(1 - node.index()).endpoint();
            for (String text : List.of("Reserve", "Debit", "Credit", "Audit")) {
                world.port().send(new ToyMessage(node.endpoint(), peer, text, message -> {}));
            }
        }

        @Override
        public NodeView view(Node node) {
            return field -> {};
        }

        @Override
        public void start(Node node) {}

        @Override
        public void stop(Node node) {}

        @Override
        public void reset() {}

        @Override
        public void close() {}
    }

    private Worker newWorker() {
        SearchOptions options =
                new SearchOptions(Header.of("toy", 2, 1), Set.of(), RUN, settings, 4, Long.MAX_VALUE, 1, false);
        return new Worker(options, ExecutionProfiler.silent(), new Sweep.Findings(), new PatientSupervisor());
    }

    @Test
    void executionsAfterTheFirstWaitForTheOwedTrials() {
        Queue<Long> waiting = new ArrayDeque<>();
        List<String> seen = new ArrayList<>();
        Iterator<Long> numbers = List.of(0L, 1L, 2L, 3L, -1L).iterator();
        Worker worker = newWorker();

        worker.run(target, new Worker.Duties(() -> {
            seen.add(waiting.toString());
            return numbers.next();
        }, true, waiting));

        assertEquals(List.of("[]", "[]", "[1]", "[1, 2]", "[]"), seen);
        assertEquals(4, worker.tally().executions());
    }

    @Test
    void aWorkerRunsTheExecutionsThatItsPredecessorPostponed() {
        Worker worker = newWorker();

        worker.run(target, new Worker.Duties(() -> -1, true, new ArrayDeque<>(List.of(1L, 2L))));

        assertEquals(2, worker.tally().executions());
    }

    @Test
    void anotherFaultReplacesOneThatMisses() {
        List<CellStatus> results = new ArrayList<>();
        try (Coordinator coordinator = new Coordinator(target, List.of(), RUN)) {
            Sweep sweep =
                    new Sweep(new SweepContext(coordinator, settings, 1), new Sweep.Findings(), new Results(results));
            sweep.prepare(0);
            target.commandsToIgnore = 1;
            sweep.run(0);
        }

        assertEquals(List.of(CellStatus.NOT_REACHED, CellStatus.PASSED), results);
    }

    private record Results(List<CellStatus> statuses) implements Sweep.Listener {
        @Override
        public boolean wantsMore() {
            return true;
        }

        @Override
        public Runnable capture(long batch, Outcome outcome, String trial) {
            throw new AssertionError(outcome);
        }

        @Override
        public void executed(Matrix matrix) {
            matrix.cells().stream().map(Matrix.Cell::status).filter(status -> status != CellStatus.NOT_TRIED)
                    .forEach(statuses::add);
        }
    }
}
