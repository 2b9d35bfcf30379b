package dev.heddle.runner.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RegressionSchedulesTest {
    @Test
    void aScheduleMayNameItsScenarioWithOrWithoutTheMethod(@TempDir Path directory) throws IOException {
        Path plain = Files.writeString(directory.resolve("a.schedule"), "target: Shop");
        Path full = Files.writeString(directory.resolve("b.schedule"), "target: Shop#sells");
        Files.writeString(directory.resolve("c.schedule"), "target: Shopper");

        assertEquals(List.of(plain, full),
                new RegressionSchedules(directory, new ScenarioName("Shop", "sells")::isNamedBy).schedules());
        assertEquals(List.of(plain, full),
                new RegressionSchedules(directory, new ScenarioName("Shop", "")::isNamedBy).schedules());
        assertEquals(List.of(plain),
                new RegressionSchedules(directory, new ScenarioName("Shop", "buys")::isNamedBy).schedules());
    }

    @Test
    void findsTheSchedulesOfAScenarioWithANonAsciiName(@TempDir Path corpus) throws IOException {
        Path file = Files.writeString(corpus.resolve("a.schedule"), "heddle-schedule 2\ntarget: Shop#zählt\n");
        assertEquals(List.of(file),
                new RegressionSchedules(corpus, new ScenarioName("Shop", "zählt")::isNamedBy).schedules());
    }
}
