package dev.heddle.harness.strategy;

import static org.junit.jupiter.api.Assertions.assertNull;

import dev.heddle.harness.event.Action;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.WorldOptions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class InSimulatedTimeTest {
    @Test
    void anExecutionMayEndBetweenTheCrashesOfAnOutage() {
        Strategy ended = new Strategy() {
            @Override
            public Action choose(World world) {
                return null;
            }

            @Override
            public boolean atOnce() {
                return true;
            }
        };
        World world = new World(new WorldOptions(List.of("n1"), NetworkKind.FIFO, Timing.SIMULATED, Duration.ZERO));

        assertNull(new InSimulatedTime(ended, new Rng(1), Duration.ZERO).choose(world));
    }
}
