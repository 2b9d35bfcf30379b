package dev.heddle.runner.settings;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.runner.UsageException;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class BuildPropertiesTest {
    private static final Pattern PROPERTY = Pattern.compile("property = \"([^\"]+)\"");

    private static String refusal(Executable reading) {
        return assertThrows(UsageException.class, reading).getMessage();
    }

    private static String refusalOfProperty(String name) {
        return refusal(() -> BuildProperties.requireKnown(Set.of("java.home", name)));
    }

    private static SettingValues ofEnvironment(String name, String value) {
        return BuildProperties.read(property -> null, Map.of(name, value));
    }

    private static SettingValues ofProperty(String name, String value) {
        return BuildProperties.read(Map.of(name, value)::get, Map.of());
    }

    @Test
    void existingTestsWarnAboutTheSettingsOfScenarios() {
        assertEquals(List.of("HEDDLE_NODES has no effect on existing tests; it applies to scenarios"),
                BuildProperties.ignoredByExistingTests(Map.of("heddle.seed", "8")::get, Map.of("HEDDLE_NODES", "3")));
    }

    @Test
    void aMisspeltNameIsRefusedWithTheNearestName() {
        assertEquals("unknown setting -Dheddle.excutions; did you mean -Dheddle.executions?",
                refusalOfProperty("heddle.excutions"));
        assertEquals("unknown setting -Dheddle.Seed; did you mean -Dheddle.seed?", refusalOfProperty("heddle.Seed"));
        assertEquals("unknown setting -Dheddle.colour; docs/settings.md lists all settings",
                refusalOfProperty("heddle.colour"));
        assertEquals("unknown environment variable HEDDLE_SEDE; did you mean HEDDLE_SEED?",
                refusal(() -> ofEnvironment("HEDDLE_SEDE", "1")));
        assertEquals("unknown environment variable HEDDLE_KEEP_GOING; did you mean HEDDLE_KEEPGOING?",
                refusal(() -> ofEnvironment("HEDDLE_KEEP_GOING", "true")));
    }

    @Test
    void otherEnvironmentVariablesAreAccepted() {
        for (String name : List.of("SEED", "CACHE", "JAVA_OPTIONS", "HOME", "VERSION", "POSTGRES", "PARENT_PID",
                "JOIN_SECRET", "MASKED_OPTIONS")) {
            assertDoesNotThrow(() -> ofEnvironment("HEDDLE_" + name, "1"), name);
        }
    }

    @Test
    void environmentVariablesGiveSettingsUnlessAPropertyDoes() {
        SettingValues values = BuildProperties.read(Map.of("heddle.seed", "8")::get,
                Map.of("HEDDLE_SEED", "7", "HEDDLE_EXECUTIONS", "20", "HEDDLE_MINIMIZETIME", "2s"));
        assertEquals(8, values.seed());
        assertEquals(20, values.get(Settings.EXECUTIONS));
        assertEquals(2_000_000_000, values.get(Settings.MINIMIZE_TIME));
    }

    @Test
    void theFormerNamesForPropertiesAreUnknown() {
        assertEquals("unknown setting -Dheddle.invariants; docs/settings.md lists all settings",
                refusal(() -> BuildProperties.requireKnown(Set.of("heddle.invariants"))));
    }

    @Test
    void aSystemPropertyOverridesAVariableWithAList() {
        SettingValues values =
                BuildProperties.read(Map.of("heddle.properties", "a")::get, Map.of("HEDDLE_PROPERTIES", "b"));
        assertEquals(List.of("a"), values.get(Settings.PROPERTIES));
    }

    @Test
    void anInvalidValueIsRefusedByTheNameThatTheUserHasWritten() {
        assertEquals("HEDDLE_SEED must be a number, was 'x'", refusal(() -> ofEnvironment("HEDDLE_SEED", "x")));
        assertEquals("heddle.executions must be at least 1, was -1",
                refusal(() -> ofProperty("heddle.executions", "-1")));
        assertEquals("heddle.jobs must be from 1 to 1024, was 0", refusal(() -> ofProperty("heddle.jobs", "0")));
        assertEquals("heddle.keep must be true or false, was 'yes'", refusal(() -> ofProperty("heddle.keep", "yes")));
        assertEquals("heddle.network: unknown network 'upd'; did you mean udp? (known: fifo, udp)",
                refusal(() -> ofProperty("heddle.network", "upd")));
        assertEquals("heddle.time must be a duration, was 'soon'; use a positive number and a unit: 500ms, 30s, 5m"
                + " or 1h", refusal(() -> ofProperty("heddle.time", "soon")));
    }

    @Test
    void aPropertyWithoutAValueSwitchesAFlagOnButAnEmptyVariableDoesNot() {
        assertTrue(ofProperty("heddle.acceptUnsupported", "").get(Settings.ACCEPT_UNSUPPORTED));
        assertFalse(ofEnvironment("HEDDLE_ACCEPTUNSUPPORTED", "").get(Settings.ACCEPT_UNSUPPORTED));
    }

    @Test
    void aFreshSeedIsDrawnOnlyOnce() {
        SettingValues values = ofProperty("heddle.seed", "fresh");
        assertEquals(List.of("--seed", Long.toString(values.seed())), values.arguments(Settings.all()));
    }

    @Test
    void propertiesBecomeTheOptionsOfTheCommandLine() {
        Map<String, String> properties = Map.of("heddle.bugs", "a, b", "heddle.maxDeliveries", "5",
                "heddle.keepGoing", "true", "heddle.keep", "false", "heddle.time", " ");
        assertEquals(List.of("--bug", "a", "--bug", "b", "--max-deliveries", "5", "--keep-going"),
                BuildProperties.read(properties::get, Map.of()).arguments(Settings.all()));
    }

    @Test
    void aSettingOfTheJvmMustBeASystemProperty() {
        assertEquals("heddle.hangAfter has no effect here, because it applies to the whole JVM; start the test JVM"
                + " with -Dheddle.hangAfter=60s",
                refusal(() -> BuildProperties.ofThisJvm(Map.of("heddle.hangAfter", "60s")::get)));
    }

    @Test
    void junitsFileIsReadAndChecked(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("junit-platform.properties"), "heddle.rounds=3");
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader = new URLClassLoader(new URL[] {directory.toUri().toURL()}, null)) {
            Thread.currentThread().setContextClassLoader(loader);
            assertEquals(3, BuildProperties.ofThisJvm(name -> null).get(Settings.ROUNDS));
            Files.writeString(file, "heddle.executions=10");
            assertFalse(BuildProperties.ofThisJvm(Map.of("heddle.executions", "10", "heddle.time", "1h")::get)
                    .has(Settings.EXECUTIONS), "a time replaces the file's limit, although JUnit repeats that");
            Files.writeString(file, "heddle.ronds=3");
            assertEquals("unknown setting -Dheddle.ronds; did you mean -Dheddle.rounds?",
                    refusal(() -> BuildProperties.ofThisJvm(name -> null)));
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    @Test
    void thePropertiesOfTheMavenPluginAreAccepted() throws IOException {
        StringBuilder sources = new StringBuilder();
        try (Stream<Path> files = Files.walk(Path.of("../../tools/maven-plugin/src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                sources.append(Files.readString(file));
            }
        }
        List<String> found = PROPERTY.matcher(sources).results().map(match -> match.group(1)).toList();
        assertTrue(found.contains("heddle.skip"), found.toString());
        assertDoesNotThrow(() -> BuildProperties.requireKnown(found));
    }
}
