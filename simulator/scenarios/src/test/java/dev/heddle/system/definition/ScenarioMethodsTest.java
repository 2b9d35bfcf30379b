package dev.heddle.system.definition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScenarioMethodsTest {
    private static final String FIRST = "test(() -> Scenario.processes(1, () -> Thread.sleep(10)));\n";
    private static final String SECOND = "test(() -> Scenario.processes(1, () -> Thread.sleep(20)));\n";

    @TempDir
    Path directory;

    private List<String> names(String members) throws Exception {
        Path source = Files.writeString(directory.resolve("Suite.java"), "import dev.heddle.api.*; class Suite {"
                + " static void test(dev.heddle.api.fuzz.ScenarioSupplier scenario) {} " + members + "}");
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()));
        try (var loader = new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
            return List.copyOf(ScenarioMethods.of(loader.loadClass("Suite")).keySet());
        }
    }

    @Test
    void aNameSurvivesTheInsertionOfAnotherScenario() throws Exception {
        String first = names("Suite() {" + FIRST + "}").get(0);
        String second = names("Suite() {" + SECOND + "}").get(0);
        assertEquals(List.of(second, first), names("Suite() {" + SECOND + FIRST + "}"));
    }

    @Test
    void copiesOfALambdaAreToldApart() throws Exception {
        assertEquals(2, names("void sells() {" + FIRST + FIRST + "}").size());
    }

    @Test
    void aMethodNamesItsOnlyScenario() throws Exception {
        assertEquals(List.of("shop", "sells"),
                names("ProcessScenario shop() { return null; } void sells() {" + FIRST + "}"));
    }
}
