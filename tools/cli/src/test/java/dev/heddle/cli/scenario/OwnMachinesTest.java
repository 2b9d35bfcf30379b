package dev.heddle.cli.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cli.CliRun;
import dev.heddle.runner.process.ExitCode;
import java.io.File;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files and the logging backends of processes, as properties see them. */
@Tag("long")
class OwnMachinesTest {
    private static final String LOGBACK = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(jar -> jar.matches(".*(logback-(classic|core)|slf4j-api)[^/]*\\.jar"))
            .collect(Collectors.joining(File.pathSeparator));

    @TempDir
    private Path out;

    private CliRun fuzz(String scenario, String classPath) {
        return CliRun.withTestClasses("fuzz", "dev.heddle.cases.OwnMachines#" + scenario, "--seed", "1", "--jobs", "1",
                "--executions", "10", "--no-minimize", "--out", out.toString(), "--classpath", classPath);
    }

    private CliRun fuzz(String scenario) {
        return fuzz(scenario, "target/test-classes");
    }

    @Test
    void aPropertyReadsTheFilesOfEachNodeAndOtherwiseTheRealOnes() {
        CliRun run = fuzz("names");
        assertEquals(ExitCode.OK, run.exit(), run.toString());
    }

    @Test
    void theFilesOfAnUnknownNodeAreAnError() {
        CliRun run = fuzz("unknownNode");
        assertEquals(ExitCode.USAGE, run.exit(), run.toString());
        assertTrue(run.err().contains("unknown node 'n3'"), run.err());
    }

    @Test
    void eachProcessStartsTheRealBackendWithItsOwnConfiguration() {
        CliRun withBackend = fuzz("logs", LOGBACK);
        assertEquals(ExitCode.OK, withBackend.exit(), withBackend.toString());
        CliRun without = fuzz("logs");
        assertTrue(without.out().contains("own-log violated"), without.toString());
    }

    @Test
    void workersWaitForEachOtherAtScalasSymbolTable(@TempDir Path runs) {
        CliRun run = CliRun.withTestClasses("fuzz", "dev.heddle.cases.verdict.Symbols", "--seed=1", "--executions=4",
                "--jobs=2", "--faults=none", "--no-minimize", "--out=" + runs);
        assertEquals(ExitCode.OK, run.exit(), run::toString);
    }
}
