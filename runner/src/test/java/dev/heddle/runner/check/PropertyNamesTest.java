package dev.heddle.runner.check;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.runner.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PropertyNamesTest {
    private static final Pattern PROPERTY = Pattern.compile("property = \"([^\"]+)\"");

    private static String refusal(Set<String> properties, Set<String> variables) {
        return assertThrows(UsageException.class, () -> PropertyNames.requireKnown(properties, variables)).getMessage();
    }

    @Test
    void aMisspeltNameIsRefused() {
        assertEquals("unknown property -Dheddle.excutions; did you mean -Dheddle.executions?",
                refusal(Set.of("java.home", "heddle.excutions"), Set.of()));
        assertEquals("unknown property -Dheddle.Seed; did you mean -Dheddle.seed?",
                refusal(Set.of("heddle.Seed"), Set.of()));
        assertEquals("unknown environment variable HEDDLE_SEDE; did you mean HEDDLE_SEED?",
                refusal(Set.of(), Set.of("HOME", "HEDDLE_SEDE")));
    }

    @Test
    void aVariableForASettingOfOneScenarioIsRefused() {
        assertEquals("the environment variable HEDDLE_NODES has no effect on tests; give nodes in the settings of the"
                + " test", refusal(Set.of(), Set.of("HEDDLE_NODES")));
    }

    @Test
    void otherEnvironmentVariablesAreAccepted() {
        assertDoesNotThrow(() -> PropertyNames.requireKnown(Set.of(),
                Set.of("HEDDLE_SEED", "HEDDLE_CACHE", "HEDDLE_JAVA_OPTIONS", "HEDDLE_HOME", "HEDDLE_VERSION")));
    }

    @Test
    void environmentVariablesReplaceSettingsUnlessAPropertyDoes() {
        Map<String, String> environment =
                Map.of("HEDDLE_SEED", "7", "HEDDLE_EXECUTIONS", "20", "HEDDLE_MINIMIZETIME", "2s");
        CheckSettings check = new CheckSettings().overriddenBy(Map.of("heddle.seed", "8")::get, environment);
        assertEquals(8, check.seed());
        assertEquals(20, check.executions());
        assertEquals(2_000_000_000, check.minimizeNanos());
    }

    @Test
    void thePropertiesOfTheMavenPluginAreAccepted() throws IOException {
        for (String property : ofThePlugin()) {
            assertDoesNotThrow(() -> PropertyNames.requireKnown(Set.of(property), Set.of()));
        }
    }

    private static List<String> ofThePlugin() throws IOException {
        StringBuilder sources = new StringBuilder();
        try (Stream<Path> files = Files.walk(Path.of("../tools/maven-plugin/src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                sources.append(Files.readString(file));
            }
        }
        List<String> found = PROPERTY.matcher(sources).results().map(match -> match.group(1)).toList();
        assertTrue(found.contains("heddle.skip"), found.toString());
        return found;
    }

    @Test
    void aNumberOutOfRangeIsRefused() {
        CheckSettings check = new CheckSettings();
        assertEquals("executions must be 0 or more, was -1",
                assertThrows(UsageException.class, () -> check.executions(-1)).getMessage());
        assertThrows(UsageException.class, () -> check.maxDeliveries(-1));
        assertThrows(UsageException.class, () -> check.jobs(0));
    }
}
