package dev.heddle.harness.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.toy.Bug;
import dev.heddle.harness.toy.ToyTarget;
import dev.heddle.harness.world.Census;
import dev.heddle.harness.world.TargetSystem;
import dev.heddle.harness.world.World;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkerTest {
    private record Silent(String id) implements Invariant {
        @Override
        public Monitor newMonitor() {
            return (cluster, acted) -> null;
        }
    }

    private record Checked(ToyTarget toy, List<String> nodes, List<Invariant> invariants) implements Target {
        @Override
        public List<Invariant> invariants(Collection<String> ids) {
            return invariants;
        }

        @Override
        public TargetSystem open(World world) {
            return toy.open(world);
        }
    }

    @ParameterizedTest
    @CsvSource({"other, 0, false", Census.INVARIANT + ", 0, true", Census.INVARIANT + ", 100, true"})
    void resourcesAreCountedOnlyIfLeaksAreForbidden(String invariant, long execution, boolean counted) {
        Set<Boolean> seen = new HashSet<>();
        ToyTarget toy = ToyTarget.of(3, Bug.NONE).withOnStart((world, node) -> seen.add(world.census().isEnabled()));
        Target target = new Checked(toy, toy.nodes(), List.of(new Silent(invariant)));
        SearchOptions options = SearchSetup.of(Bug.NONE, execution + 1).options();
        new Search(() -> target, options, new LocalQueue(options, execution, 1)).run(SearchSetup.NO_TICK);
        assertEquals(Set.of(counted), seen);
    }
}
