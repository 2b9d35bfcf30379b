package dev.heddle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.heddle.jvm.SimulatedJvm;
import dev.heddle.jvm.StaticState;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.runner.ScenarioSource;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;

/** A scenario takes over the class loader of an earlier one, but not while a thread still uses that loader. */
class SpareLoadersTest {
    private final Queue<TargetClassPath> spare = new ConcurrentLinkedQueue<>();

    private ScenarioSource open(String scenario) {
        return new ScenarioSource("dev.heddle.canary." + scenario, List.of(Path.of("target/test-classes")), spare);
    }

    private static ClassLoader loaderOf(ScenarioSource source) {
        return source.factory().getClass().getClassLoader();
    }

    @Test
    void aReleasedLoaderServesTheNextScenario() {
        ScenarioSource first = open("WhichAkka");
        first.close();

        try (ScenarioSource second = open("OpensSocket")) {
            assertSame(loaderOf(first), loaderOf(second));
        }
    }

    @Test
    void theLoaderOfARunningWorkerIsKept() {
        try (ScenarioSource source = open("WhichAkka")) {
            source.forWorker();
        }

        assertEquals(0, spare.size());
    }

    @Test
    void theLoaderOfARunningSimulationIsKept() {
        ScenarioSource source = open("WhichAkka");
        SimulatedJvm.define(new StaticState(), loaderOf(source), () -> {
            source.close();
            return null;
        });

        assertEquals(0, spare.size());
    }
}
