package dev.heddle.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.examples.Bundled;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.strategy.RandomStrategy;
import dev.heddle.harness.support.random.Rng;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Executions do not leak threads, classes, memory or actor systems. */
@Tag("long")
@Tag("slow")
class GrowthTest {
    private static final long SLACK_BYTES = 3 << 20;
    private static final int SLACK_CLASSES = 60;

    /** The serial collector removes all dead objects only in every fourth full collection. */
    private static final int COLLECTIONS = 4;

    /** The JVM's resource usage after garbage collection. */
    private record Holdings(long heapBytes, int threads, int classes) {
        static Holdings now() {
            return new Holdings(
                    LongStream.generate(Holdings::collectGarbage).limit(COLLECTIONS).min().orElseThrow(),
                    ManagementFactory.getThreadMXBean().getThreadCount(),
                    ManagementFactory.getClassLoadingMXBean().getLoadedClassCount());
        }

        /** Returns the bytes that survive. The heap's current usage would add megabytes of allocation buffers. */
        private static long collectGarbage() {
            System.gc();
            return ManagementFactory.getMemoryPoolMXBeans().stream()
                    .filter(pool -> pool.getType() == MemoryType.HEAP)
                    .mapToLong(pool -> pool.getCollectionUsage().getUsed())
                    .sum();
        }
    }

    @ParameterizedTest
    @CsvSource({"false, 5000", "true, 300"})
    void executionsDoNotLeakResources(boolean freshSystems, int executions) {
        Target target = Bundled.factory("raft").create(4, NetworkKind.UDP, List.of(), new TreeMap<>());
        RunOptions options = RunOptions.on(NetworkKind.UDP).withMaxDeliveries(60).withFreshSystems(freshSystems);
        try (Coordinator coordinator = new Coordinator(target, target.invariants(), options)) {
            run(coordinator, target, 0, executions / 5);
            Holdings before = Holdings.now();
            run(coordinator, target, executions / 5, executions);
            Holdings after = Holdings.now();
            // The count may drop if a JDK thread from an earlier test has ended.
            assertTrue(after.threads() <= before.threads(), before + " then " + after);
            assertTrue(after.classes() - before.classes() < SLACK_CLASSES, before + " then " + after);
            assertTrue(after.heapBytes() - before.heapBytes() < SLACK_BYTES, before + " then " + after);
        }
    }

    private static void run(Coordinator coordinator, Target target, int from, int to) {
        FuzzSettings settings = new FuzzSettings(target.workload(), target.clients(), -1, target.faults(), Map.of());
        for (int i = from; i < to; i++) {
            Strategy strategy = new RandomStrategy(settings, Rng.ofExecution(1, i));
            coordinator.run(i, strategy, StepListener.NONE);
        }
    }
}
