package dev.heddle.harness.toy;

import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.inject.fault.FaultKind;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.KnownDefect;
import dev.heddle.harness.run.Preferences;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.TargetSystem;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * A configured toy target.
 *
 * @param onStart runs whenever a node starts, for tests that need a misbehaving node
 * @param claimSuffix supplies a suffix for each claim, for tests that need leaked state
 */
public record ToyTarget(
        List<String> nodes, Bug bug, BiConsumer<World, Node> onStart, Supplier<String> claimSuffix,
        Preferences preferences, int recoveryMillis) implements Target {
    /** The cause of each violation whose detail contains this defect's id. */
    public static final KnownDefect DEFECT = new KnownDefect("toy-defect", "the toy broke", "mend it", "toys.md");
    /** The word by which a violation's detail makes that defect excuse it. */
    public static final String EXCUSED = "unpromised";

    public static ToyTarget of(int nodes, Bug bug) {
        List<String> names = IntStream.rangeClosed(1, nodes).mapToObj(i -> "n" + i).toList();
        return new ToyTarget(names, bug, (port, node) -> {}, () -> "", Preferences.DEFAULT, 0);
    }

    public ToyTarget withOnStart(BiConsumer<World, Node> action) {
        return new ToyTarget(nodes, bug, action, claimSuffix, preferences, recoveryMillis);
    }

    public ToyTarget withClaimSuffix(Supplier<String> suffix) {
        return new ToyTarget(nodes, bug, onStart, suffix, preferences, recoveryMillis);
    }

    public ToyTarget withReaction(Duration reaction) {
        return new ToyTarget(nodes, bug, onStart, claimSuffix, new Preferences(
                preferences.timing(), preferences.commands(), preferences.weights(), preferences.maxClockSkew(),
                preferences.recoveryShare(), preferences.limits(), reaction), recoveryMillis);
    }

    public ToyTarget withRecoveryMillis(int millis) {
        return new ToyTarget(nodes, bug, onStart, claimSuffix, preferences, millis);
    }

    @Override
    public List<Invariant> invariants() {
        return List.of(new OneLeader(), new NothingThrown());
    }

    /** Returns the workload {@code put 0}, {@code put 1}, … */
    @Override
    public Workload workload() {
        return new Workload() {
            @Override
            public Draw next(int count, Rng rng) {
                return new Draw("put " + count);
            }

            @Override
            public Draw probe(int count) {
                return new Draw("put probe " + count);
            }
        };
    }

    @Override
    public int clients() {
        return 2;
    }

    @Override
    public Set<FaultKind> faults() {
        return Faults.of(NetworkKind.FIFO);
    }

    /** Returns fuzz settings with random weights and commands. */
    public FuzzSettings settings(NetworkKind network) {
        return new FuzzSettings(workload(), clients(), -1, Faults.of(network), Map.of());
    }

    @Override
    public TargetSystem open(World world) {
        return new ToySystem(world, this);
    }
}
