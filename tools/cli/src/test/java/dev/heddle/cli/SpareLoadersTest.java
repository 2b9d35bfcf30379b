package dev.heddle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.core.JsonToken;
import dev.heddle.jvm.process.SimulatedJvm;
import dev.heddle.jvm.statics.StaticState;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.runner.ScenarioSource;
import dev.heddle.runner.embedded.Extensions;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A scenario takes over the class loader of an earlier one, but not while a thread still uses that loader. */
class SpareLoadersTest {
    private static final List<Path> CLASSES = List.of(Path.of("target/test-classes"));

    private final TargetClassPath classes = TargetClassPath.open(CLASSES, getClass().getClassLoader());
    private final Queue<TargetClassPath> spare = new ConcurrentLinkedQueue<>(List.of(classes));

    private ScenarioSource open(String scenario) {
        return new ScenarioSource("dev.heddle.canary." + scenario, CLASSES, Extensions.ALL, spare);
    }

    @AfterEach
    void close() {
        spare.forEach(TargetClassPath::close);
    }

    @Test
    void aReleasedLoaderServesTheNextScenario() {
        for (String scenario : List.of("WhichAkka", "OpensSocket")) {
            ScenarioSource source = open(scenario);
            assertEquals(List.of(), List.copyOf(spare));
            source.close();
            assertEquals(List.of(classes), List.copyOf(spare));
        }
    }

    @Test
    void aLibraryOfAnEarlierScenarioIsMarkedAsUncertain() throws URISyntaxException {
        Path jar = Path.of(JsonToken.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        try (TargetClassPath shared = TargetClassPath.open(List.of(CLASSES.get(0), jar), getClass().getClassLoader())) {
            shared.beginScenario("first");
            shared.load(JsonToken.class.getName());
            shared.beginScenario("first");
            assertEquals(jar.getFileName().toString(), shared.code().remarks().get(0).text());
            shared.beginScenario("second");
            assertEquals(jar.getFileName() + " (if the scenario uses it)", shared.code().remarks().get(0).text());
        }
    }

    @Test
    void theLoaderOfARunningSimulationIsKept() {
        ScenarioSource source = open("WhichAkka");
        SimulatedJvm.define(new StaticState(), classes.loader(), () -> {
            source.close();
            return null;
        });

        assertEquals(0, spare.size());
    }
}
