package dev.heddle.harness.search.strategy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.toy.Bench;
import dev.heddle.harness.toy.ToyTask;
import dev.heddle.harness.world.World;
import java.util.function.IntFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class MachineLoadTest {
    private static final int STEPS = 2_000;

    /** Runs a chain of steps with the given labels under a load. Returns the bench afterwards. */
    private static Bench run(long seed, IntFunction<String> labels) {
        Bench bench = new Bench(2, NetworkKind.FIFO, Timing.SIMULATED);
        bench.world.deviations().enable();
        bench.boot();
        bench.world.deviations().search(new MachineLoad(bench.world, seed, () -> 0));
        for (int step = 0; step < STEPS; step++) {
            bench.world.port().submit(new ToyTask(bench.at("n1"), labels.apply(step), () -> {}));
            bench.world.endStep();
            bench.world.apply(bench.world.time().next());
        }
        return bench;
    }

    private static long stalls(IntFunction<String> labels) {
        return LongStream.range(0, 20).map(seed -> run(seed, labels).world.deviations().count()).sum();
    }

    @Test
    void stallsBeginAtNewKindsOfStepAndSeldomAtPeriodicOnes() {
        assertTrue(stalls(step -> "kind" + step) > 50 * stalls(step -> "heartbeat"));
    }

    @Test
    void theStallsOfABurstAddUpToAtMostTheDelayOfABusyMachine() {
        long longestNanos = LongStream.range(0, 20)
                .map(seed -> run(seed, step -> "kind" + step).world.nowNanos() - World.EPOCH_NANOS).max().orElseThrow();

        assertEquals(DelayLimit.ofBusyMachine(2), longestNanos, 10e6);
    }
}
