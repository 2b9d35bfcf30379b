package dev.heddle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cli.init.FirstScenario;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.process.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InitCommandTest {
    private static final String SCENARIO = "src/heddle/shop/AppScenario.java";
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    @TempDir
    private Path project;

    @ParameterizedTest
    @CsvSource({"createDirectories, " + ExitCode.OK, "createDirectory, " + ExitCode.VIOLATION})
    @Tag("long")
    void theScenarioFailsOnlyIfTheApplicationCannotRestart(String method, int exit) throws IOException {
        Path application = application("java.nio.file.Files." + method + "(java.nio.file.Path.of(\"shop-data\"));");
        compile(application, write(SCENARIO, scenario()));
        CliRun run = CliRun.withTestClasses("fuzz", "shop.AppScenario", "--classpath", project + "/classes",
                "--executions", "30", "--jobs", "1", "--no-minimize", "--out", project + "/runs");
        assertEquals(exit, run.exit(), run.toString());
    }

    @Test
    void theSuggestionsInTheScenarioCompile() throws IOException {
        compile(application(""), write(SCENARIO, scenario().replaceAll("// +\\.", ".")));
    }

    @Test
    void anExistingScenarioIsKept() throws IOException, InterruptedException {
        application("");
        Path edited = write(SCENARIO, "edited");
        Process init = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-cp", CLASS_PATH,
                Main.class.getName(), "init").directory(project.toFile()).redirectErrorStream(true).start();
        String output = new String(init.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(ExitCode.OK, init.waitFor(), output);
        assertTrue(output.contains("kept " + SCENARIO) && output.contains("wrote src/heddle/class-path"), output);
        assertEquals("edited", Files.readString(edited));
    }

    @Test
    void exactlyOneMainClassMustBeMeant() throws IOException {
        assertRefused(null, "cannot find pom.xml");
        write("build.sbt", "lazy val web = (project in file(\"shop-web\"))");
        Files.createDirectories(project.resolve("src/main/resources/directory.java"));
        assertRefused(null, "no top-level Java or Scala class");
        write("src/main/scala/A.scala", "package shop\nobject A extends App");
        write("shop-web/src/main/scala/B.scala", "package shop\nobject B extends App");
        assertRefused(null, "found several main classes: shop.A, shop.B");
        assertRefused("C", "unknown main class 'C'");
        assertEquals("sbt web/compile", FirstScenario.of(project, "B").commands().get(0));
    }

    @Test
    void gradleFindsItsScriptFromAModule() throws IOException {
        write("settings.gradle", "");
        write("my app/src/main/scala/A.scala", "object A extends App");
        assertEquals("APP=$(gradle -q -p 'my app' -I ../src/heddle/class-path.gradle printClassPath | tail -n 1)",
                FirstScenario.of(project, null).commands().get(0));
    }

    private void assertRefused(String main, String reason) {
        String message = assertThrows(UsageException.class, () -> FirstScenario.of(project, main)).getMessage();
        assertTrue(message.startsWith(reason), message);
    }

    private Path application(String statement) throws IOException {
        write("settings.gradle", "");
        return write("src/main/java/shop/App.java", "package shop; class App { public static void main(String[] a)"
                + " throws Exception { " + statement + " while (true) Thread.sleep(1_000); } }");
    }

    private String scenario() throws IOException {
        return FirstScenario.of(project, null).files().get(Path.of(SCENARIO));
    }

    private void compile(Path application, Path scenario) {
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-cp", CLASS_PATH,
                "-d", project + "/classes", application.toString(), scenario.toString()));
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(project.resolve(name).getParent());
        return Files.writeString(project.resolve(name), text);
    }
}
