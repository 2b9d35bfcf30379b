package dev.heddle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.runner.process.ExitCode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An interrupted process saves its results and reports the interrupt. */
@Tag("long")
class InterruptTest {
    @TempDir
    private Path out;

    private Path temporary;

    @BeforeEach
    void nameTheTemporaryDirectory() {
        temporary = out.resolve("temporary");
    }

    @Test
    void interruptedSearchReportsItsResults() throws IOException, InterruptedException {
        Path stdout = out.resolve("stdout");
        Process process = start(stdout, "fuzz", "toy", "--bug", ToyTargets.SLOW, "--seed", "9", "--json", "--out",
                out.toString());
        waitForTheFirstDelivery(process);
        process.destroy();
        assertTrue(process.waitFor(60, TimeUnit.SECONDS));
        Map<?, ?> json = (Map<?, ?>) CliRun.json(Files.readString(stdout));
        assertEquals(ExitCode.INTERRUPTED, process.exitValue());
        assertEquals("interrupted", json.get("outcome"));
        assertTrue(Files.notExists(out.resolve("toy-slow-9/found.schedule")), "nothing was found");
        assertTrue(Files.readString(out.resolve("toy-slow-9/index.html")).contains("<h1>Interrupted</h1>"));
    }

    @Test
    void interruptIsReportedEvenIfNothingCanBeSaved() throws IOException, InterruptedException {
        Path stdout = out.resolve("stdout");
        Process process = start(stdout, "audit", "toy", "--bug", ToyTargets.SLOW, "--executions", "100000", "--json");
        waitForTheFirstDelivery(process);
        process.destroy();
        assertTrue(process.waitFor(60, TimeUnit.SECONDS));
        assertEquals(ExitCode.INTERRUPTED, process.exitValue());
        assertEquals("interrupted", ((Map<?, ?>) CliRun.json(Files.readString(stdout))).get("outcome"));
        try (Stream<Path> left = Files.list(temporary)) {
            assertEquals(List.of(), left.toList());
        }
    }

    @Test
    void aFailureIsExplainedIfMinimizingIsInterrupted() throws IOException, InterruptedException {
        Path stdout = out.resolve("stdout");
        Process process =
                start(stdout, "fuzz", "toy", "--bug", ToyTargets.GREEDY, "--seed", "7", "--out", out.toString());
        waitForTheFirstDelivery(process);
        process.destroy();
        assertTrue(process.waitFor(60, TimeUnit.SECONDS));
        String said = Files.readString(stdout).replaceAll("\\s+", " ");
        assertEquals(ExitCode.INTERRUPTED, process.exitValue());
        assertTrue(said.contains("greeted from 1 to 2"), said);
        assertTrue(said.contains("(interrupted) 'heddle minimize' may shorten it further"), said);
        assertTrue(Files.exists(out.resolve("toy-greedy-45-7/report.html")));
    }

    @Test
    void aKilledSearchGoesOnWithItsFailures() throws IOException, InterruptedException {
        Path night = out.resolve("night");
        List<String> search = List.of("fuzz", "toy", "--bug", ToyTargets.GREEDY, "--keep-going", "--no-minimize",
                "--jobs", "1", "--resume", night.toString(), "--json", "--executions");
        Process process = start(out.resolve("stdout"), with(search, "1000000000"));
        try {
            // The page follows the checkpoint, and is the sign that both are kept current.
            while (process.isAlive() && Files.notExists(night.resolve("index.html"))) {
                process.waitFor(100, TimeUnit.MILLISECONDS);
            }
            String page = Files.readString(night.resolve("index.html"));
            assertTrue(page.contains("<h1>Running: 1 distinct failure so far</h1>") && page.contains("refresh"), page);
            Path refusal = out.resolve("refusal");
            assertEquals(ExitCode.USAGE, start(refusal, with(search, "1")).waitFor());
            assertTrue(Files.readString(refusal).contains("is still running"));
        } finally {
            process.destroyForcibly().waitFor();
        }
        String found = Files.readString(night.resolve("found.schedule"));
        Files.delete(night.resolve("found.schedule"));

        Path stdout = out.resolve("resumed");
        assertEquals(ExitCode.VIOLATION, start(stdout, with(search, "1")).waitFor());
        assertEquals(found, Files.readString(night.resolve("found.schedule")));
    }

    private static String[] with(List<String> arguments, String last) {
        return Stream.concat(arguments.stream(), Stream.of(last)).toArray(String[]::new);
    }

    private Process start(Path stdout, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djava.io.tmpdir=" + Files.createDirectories(temporary),
                "-D" + ToyTargets.STALLS_MINIMIZER + "=true", "-cp",
                System.getProperty("java.class.path"), ToyMain.class.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).redirectOutput(stdout.toFile()).start();
    }

    private static void waitForTheFirstDelivery(Process process) throws IOException {
        BufferedReader err =
                new BufferedReader(new InputStreamReader(process.getErrorStream(), StandardCharsets.UTF_8));
        String line = err.readLine();
        while (line != null && !line.equals("slowly")) {
            line = err.readLine();
        }
    }
}
