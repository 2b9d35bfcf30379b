package dev.heddle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
class CausesTest {

    @TempDir
    private Path folder;

    private CliRun fuzz(String method, String options) {
        return CliRun.fuzzCase("TwoMistakes#" + method, folder, "--no-minimize --executions 100 " + options);
    }

    @Test
    void anAcceptedFindDoesNotHideAnother() throws IOException {
        List<String> causes = ((Map<?, ?>) fuzz("both", "--keep-going --json").json().get("causes")).keySet().stream()
                .map(Object::toString).toList();
        assertEquals(2, causes.size(), causes.toString());
        Path accepted = Files.write(folder.resolve("accepted"),
                causes.stream().filter(cause -> cause.contains("IllegalStateException")).toList());
        CliRun rest = fuzz("both", "--accept " + accepted);
        assertTrue(rest.out().contains("IllegalArgumentException: rare"), rest.toString());

        CliRun none = fuzz("both", "--accept " + Files.write(accepted, causes));
        assertEquals(ExitCode.OK, none.exit(), none.toString());
        assertTrue(none.out().contains("no other violation") && none.out().contains("(accepted)"), none.toString());
    }

    @Test
    void aSituationThatNeverOccurredIsNamed() {
        String text = fuzz("situations", "").toString();
        assertTrue(text.contains("the situation refused never occurred"), text);
        assertFalse(text.contains("the situation answered"), text);
    }

    @Test
    void aFaultThatHasNothingToActOnIsNotExercised() {
        CliRun run = CliRun.fuzzCase("BusyStart", folder, "--executions 20");
        assertTrue(run.out().matches("(?s).*; pause in .* switched on, but without effect: storage, service;.*"),
                run.toString());
    }

    @Test
    void aSearchInWhichEachExecutionEndsAtAnAcceptedFindDoesNotPass() throws IOException {
        Map<?, ?> causes = (Map<?, ?>) CliRun.fuzzCase("PartlyHidden", folder, "--executions 5 --no-minimize"
                + " --keep-going --json").json().get("causes");
        Path accepted = Files.write(folder.resolve("accepted"),
                causes.keySet().stream().map(Object::toString).toList());

        CliRun run = CliRun.fuzzCase("PartlyHidden", folder, "--executions 1 --accept " + accepted);

        assertEquals(ExitCode.USAGE, run.exit(), run.toString());
    }
}
