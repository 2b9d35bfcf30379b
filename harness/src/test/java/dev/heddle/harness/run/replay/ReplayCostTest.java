package dev.heddle.harness.run.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.phase.Boot;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.toy.Bench;
import org.junit.jupiter.api.Test;

class ReplayCostTest {
    @Test
    void onlyTheStartupOfASystemWithServicesCostsExtra() {
        Bench bench = new Bench(2, NetworkKind.FIFO, Timing.ASYNCHRONOUS);
        bench.world.apply(new Boot("n1"));
        bench.world.apply(new Command("c1", "n1", "add"));
        bench.world.apply(new Boot("n2"));
        assertEquals(0, ReplayCost.ofStart(bench.world));

        bench.node("n2").markAsService();
        assertEquals(400, ReplayCost.ofStart(bench.world));
    }
}
