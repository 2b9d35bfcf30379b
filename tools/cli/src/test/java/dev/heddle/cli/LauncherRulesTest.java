package dev.heddle.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.runner.process.ExitCode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A process starts as it does with the {@code java} command, and an error names the JVM option that it lacks. */
@Tag("long")
class LauncherRulesTest {
    /** Declares a class whose main methods fail with their label, after the labels of the initializers. */
    private static final String SOURCE = """
            import dev.heddle.api.*;
            public class Start {
                static String order = "";
                static void ran(String label) { throw new IllegalStateException("ran " + order + label + "!"); }
                Scenario byName() { return Scenario.processes(Scenario.process("app", "%1$s", "x")); }
                Scenario program() {
                    return Scenario.processes(Scenario.process("app", Program.inJars("%1$s", "%2$s"), "x"));
                }
            }
            """;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            A   | ran none! | class A { void main() { Start.ran("none"); } }
            A   | ran none! | class A { protected static void main() { Start.ran("none"); } }
            A   | ran x!    | class A { static void main() {} void main(String[] a) { Start.ran(a[0]); } }
            A   | ran none! | class A { private void main(String[] a) {} void main() { Start.ran("none"); } }
            A   | ran none! | class A { int main(String[] a) { return 0; } void main() { Start.ran("none"); } }
            A   | ran I!    | interface I { default void main() { Start.ran("I"); } } class A implements I {}
            A   | ran A B!  | class B { static void main() { Start.ran("B"); } } \
                              class A extends B { static { Start.order += "A "; } }
            A   | ran new!  | class A { A() { Start.ran("new"); } void main() {} }
            """)
    void bothCallTheSameMethod(String name, String expected, String source) throws IOException {
        compile(source, name);
        assertHas(java(name), expected);
        assertHas(heddle("byName"), expected);
        assertHas(heddle("program"), expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            A   | A has no method void main | class A { private static void main(String[] a) {} }
            A   | but is abstract           | abstract class A { void main() {} }
            A   | but has no non-private    | class A { private A() {} void main() {} }
            A$B | but is an inner class     | class A { class B { void main() {} } }
            B   | cannot find class         | class A {}
            """)
    void bothRejectTheSameClasses(String name, String expected, String source) throws IOException {
        compile(source, name);
        assertHas(java(name), "Error: ");
        assertHas(heddle("byName"), expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --enable-preview                               | StableValue.of();
            --add-opens=java.base/java.io=ALL-UNNAMED      | java.io.File.class.getDeclaredField("path") \
                                                             .setAccessible(true);
            --add-exports=java.base/sun.net=ALL-UNNAMED    | sun.net.NetProperties.get("");
            --add-modules=jdk.incubator.vector             | jdk.incubator.vector.VectorShape.values();
            """)
    void anErrorSaysWhereToPutTheOption(String option, String statement) throws IOException {
        compile("class A { void main() throws Exception { " + statement + " } }", "A", option, "--source", "25");
        assertHas(heddle("byName"), "add " + option + " to the JVM's options (HEDDLE_JAVA_OPTIONS for the heddle");
    }

    @Test
    void aScenarioThatNeedsAnOptionSaysWhereToPutIt() throws IOException {
        compile("class A { Object value = StableValue.of(); }", "A", "--enable-preview", "--source", "25");
        CliRun run = CliRun.distribution("fuzz", "A", "--classpath", directory.toString());
        assertHas(run.err().replaceAll("\\s+", " "), "add --enable-preview to the JVM's options");
    }

    private void compile(String source, String mainClass, String... options) throws IOException {
        Path scenario = Files.writeString(directory.resolve("Start.java"), SOURCE.formatted(mainClass, directory));
        Path program = Files.writeString(directory.resolve("Classes.java"), source);
        Stream<String> common = Stream.of("-proc:none", "-nowarn", "-cp", System.getProperty("java.class.path"), "-d",
                directory.toString(), scenario.toString(), program.toString());
        assertEquals(0, ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, Stream.concat(Stream.of(options), common).toArray(String[]::new)));
    }

    private String java(String mainClass) throws IOException {
        String classPath = directory + File.pathSeparator + System.getProperty("java.class.path");
        Process process = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-cp", classPath,
                mainClass, "x").redirectErrorStream(true).start();
        return new String(process.getInputStream().readAllBytes(), UTF_8);
    }

    private String heddle(String scenario) {
        CliRun run = CliRun.distribution("fuzz", "Start#" + scenario, "--classpath", directory.toString(),
                "--seed", "1", "--executions", "1", "--jobs", "1", "--out", directory.resolve("out").toString());
        assertEquals(ExitCode.USAGE, run.exit(), run::toString);
        return run.err().replaceAll("\\s+", " ");
    }

    private static void assertHas(String text, String part) {
        assertTrue(text.contains(part), text);
    }
}
