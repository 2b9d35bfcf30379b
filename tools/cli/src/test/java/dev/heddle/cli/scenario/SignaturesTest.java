package dev.heddle.cli.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cli.CliRun;
import dev.heddle.runner.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A search tells finds apart, goes on past accepted ones, and says which situations it has missed. */
@Tag("long")
class SignaturesTest {
    @TempDir
    private Path directory;

    private CliRun fuzz(String method, String options) {
        return CliRun.fuzzCase("TwoMistakes#" + method, directory, "--no-minimize --executions 100 " + options);
    }

    @Test
    void anAcceptedFindDoesNotHideAnother() throws IOException {
        List<String> signatures =
                ((Map<?, ?>) fuzz("both", "--keep-going --json").json().get("signatures")).keySet().stream()
                        .map(Object::toString).toList();
        assertEquals(2, signatures.size(), signatures.toString());
        Path accepted = directory.resolve("accepted");
        assertEquals(ExitCode.OK, fuzz("both", "--waive served --write-accepted --accept " + accepted).exit());
        List<String> lines = Files.readAllLines(accepted);
        signatures.forEach(signature -> assertTrue(lines.contains("  fails with " + signature), lines::toString));
        Files.write(accepted, lines.stream().filter(line -> !line.contains("IllegalArgumentException")).toList());
        CliRun rest = fuzz("both", "--accept " + accepted);
        assertTrue(rest.out().contains("IllegalArgumentException: rare"), rest.toString());

        // The requests that always end at an accepted failure have never succeeded.
        assertEquals(ExitCode.INCONCLUSIVE, fuzz("both", "--accept " + Files.write(accepted, lines)).exit());
        CliRun none = fuzz("both", "--waive served --accept " + accepted);
        assertEquals(ExitCode.OK, none.exit(), none.toString());
        assertTrue(none.out().contains("no other violation") && none.out().contains("(accepted)"), none.toString());

        Files.writeString(accepted, Files.readString(accepted).replace("#both", "#situations"));
        assertEquals(ExitCode.VIOLATION, fuzz("both", "--accept " + accepted).exit(), "another scenario is listed");
    }

    @Test
    void aSituationThatNeverOccurredIsNamed() {
        String text = fuzz("situations", "").toString();
        assertTrue(text.contains("the 'sometimes' condition refused never held"), text);
        assertFalse(text.contains("the 'sometimes' condition answered"), text);
    }

    @Test
    void aFaultThatHasNothingToActOnIsNotExercised() {
        CliRun run = CliRun.fuzzCase("BusyStart", directory, "--executions 20");
        assertTrue(run.out().matches("(?s).*; pause in .* enabled, but had no effect: storage, service;.*"),
                run.toString());
    }

    @Test
    void aSearchInWhichEachExecutionEndsAtAnAcceptedFindDoesNotPass() {
        CliRun.fuzzCase("PartlyHidden", directory, "--executions 5 --write-accepted --regressions " + directory);

        CliRun run = CliRun.fuzzCase("PartlyHidden", directory, "--executions 1 --regressions " + directory);

        assertEquals(ExitCode.INCONCLUSIVE, run.exit(), run.toString());
    }
}
