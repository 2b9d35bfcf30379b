package dev.heddle.harness.search;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import dev.heddle.harness.search.plan.random.RandomPlanner;
import dev.heddle.harness.search.trial.Planner;
import dev.heddle.harness.toy.Bug;
import dev.heddle.harness.toy.ToyTarget;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ExecutionProfilerTest {
    private static final long TICK_NANOS = 100_000_000;

    private final List<String> notes = new ArrayList<>();
    private long nowNanos;
    private final ExecutionProfiler profiler = new ExecutionProfiler(notes::add, () -> nowNanos);

    @Test
    void onlyTheFirstSlowExecutionIsReported() {
        runTwice(250, TICK_NANOS);

        assertLinesMatch(List.of("an execution took 25 s; the largest share, 100%, went to n2\\b.*"), notes);
    }

    @Test
    void aVerySlowExecutionIsReportedBeforeItEnds() {
        runTwice(700, TICK_NANOS);

        assertLinesMatch(List.of("an execution has been running for 60 s; .*"), notes);
    }

    @Test
    void fasterExecutionsDoNotAddUp() {
        runTwice(150, TICK_NANOS);

        assertEquals(List.of(), notes);
    }

    @Test
    void aSuspendedMachineDoesNotMakeAnExecutionSlow() {
        runTwice(1, 1000 * TICK_NANOS);

        assertEquals(List.of(), notes);
    }

    @Test
    void theHotSpotIsTheInnermostLineInMostSamplesOfTheBusiestThread() {
        StackSamples samples = new StackSamples();
        samples.add("n1/main", List.of(frame("shop.Main", 3)));
        for (int line = 1; line <= 3; line++) {
            samples.add("n2/metrics", List.of(frame("dev.heddle.jvm.Carrier", 5), frame("scala.Option", 6),
                    frame("metrics.Gauge", line), frame("metrics.Collector", 40), frame("metrics.Reporter", 7)));
        }

        assertEquals("the largest share, 75%, went to n2/metrics, at metrics.Collector.run(Collector.java:40)",
                samples.describeHotSpot());
    }

    @Test
    void aFrameworkLineIsNamedIfNoOtherCodeRan() {
        StackSamples samples = new StackSamples();
        samples.add("n1/gossip", List.of(frame("dev.heddle.akka.Wire", 5), frame("akka.Gossip", 9)));

        assertEquals("the largest share, 100%, went to n1/gossip, at akka.Gossip.run(Gossip.java:9)",
                samples.describeHotSpot());
    }

    @Test
    void noLineIsNamedIfOnlyHeddleRan() {
        StackSamples samples = new StackSamples();
        samples.add("db", List.of(frame("dev.heddle.postgres.Session", 5), frame("dev.heddle.runner.Main", 9)));

        assertEquals("the largest share, 100%, went to db", samples.describeHotSpot());
    }

    /** Runs two executions, in each of which the first start of the second node lasts for the given ticks. */
    private void runTwice(int ticks, long tickNanos) {
        ToyTarget target = ToyTarget.of(3, Bug.NONE).withOnStart((world, node) -> {
            for (int i = 0; i < ticks && node.index() == 1 && node.incarnation() == 1; i++) {
                nowNanos += tickNanos;
                profiler.sample();
            }
        });
        SearchOptions options = SearchSetup.of(Bug.NONE, 2).options();
        List<Planner> planners =
                List.of(new RandomPlanner(options.settings(), options.header().seed(), Optional.empty()));
        Worker worker = new Worker(options, profiler, new PatientSupervisor());
        JobQueue jobs = new JobQueue(LongStream.of(0, 1, -1).iterator()::nextLong, () -> planners,
                () -> JobQueue.Order.BY_NUMBER);
        assertDoesNotThrow(() -> worker.run(target, jobs));
    }

    private static StackTraceElement frame(String className, int line) {
        return new StackTraceElement(className, "run", className.replaceAll(".*\\.", "") + ".java", line);
    }
}
