package dev.heddle.akka;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.Heddle;
import dev.heddle.api.fuzz.ScenarioSupplier;
import dev.heddle.scenarios.apps.Losses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that an explanation names the place where something was lost, and the setting that decided the outcome. */
@Tag("long")
class NotingTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            keep       | desk gets keep.*stashes "?keep.*Losses.java
            keep-typed | keeper gets Order.* stashes Order.*Losses.java
            dismiss    | clerk .*stops
            dismiss    | Order.number=7.*dead letter
            close      | stops its children before itself
            unknown    | no handler for unknown
            ask        | clerk .*replies Order.number=8
            watch      | watches clerk
            become     | switches its behavior
            plan       | desk gets plan(?!.*AkkaTimer)
            flood      | drops an element.*DropHead
            """)
    void followsACommandToItsEnd(String command, String fact) throws IOException {
        assertTells(fact, "desk", Losses::desk, "at 1s command c1 -> desk " + command + "\nat 2s recovery-phase 5s\n");
    }

    @Test
    void namesTheStashedMessageThatIsHandled() throws IOException {
        assertTells("desk gets release(?!.*keep-longer from).*takes keep from its stash", "desk", Losses::desk, """
                at 1s command c1 -> desk keep-longer
                at 1s command c1 -> desk keep
                at 1s command c1 -> desk release
                at 2s recovery-phase 5s
                """);
    }

    @Test
    void anAskThatHasTimedOutDoesNotGetItsReply() throws IOException {
        assertTells("has already ended, so Order.number=9. is lost",
                assertThrows(AssertionError.class, () -> Heddle.settings().fuzz(Losses::caller)));
    }

    @Test
    void namesTheSettingThatMatters() throws IOException {
        assertTells("session.patience = 2s.*20s", "session", Losses::session, """
                at 1s command c1 -> session open
                at 6s end
                """);
    }

    @Test
    void namesALostFile() throws IOException {
        assertTells("(?s)/var/lib/counter/value. lost.*It passes if.*power stays on", "file", Losses::file, """
                at 1s crash server with power loss
                at 2s recover server
                at 3s end
                """);
    }

    @Test
    void namesATimerThatIsNotSetAgain() throws IOException {
        assertTells("reminder crashes, so the timer .*ring.* is lost", "reminder", Losses::reminder, """
                at 1s command c1 -> reminder set
                at 2s crash reminder
                at 3s recover reminder
                at 4s command c1 -> reminder check
                at 5s end
                """);
    }

    @Test
    void namesTheServerWithoutWhichAStartFails() throws IOException {
        assertTells("(?s)connected to localhost:5432.*Postgres", "database", Losses::database, "at 5s end\n");
    }

    private void assertTells(String fact, String method, ScenarioSupplier scenario, String events) throws IOException {
        Path file = Files.writeString(directory.resolve("loss.schedule"), """
                heddle-schedule 2
                target: %s#%s
                nodes: 1
                network: fifo
                seed: 1
                timing: simulated

                """.formatted(Losses.class.getName(), method) + events);
        assertTells(fact, assertThrows(AssertionError.class, () -> Heddle.settings().schedule(file).fuzz(scenario)));
    }

    private static void assertTells(String fact, AssertionError failure) {
        assertTrue(Pattern.compile(fact).matcher(failure.getMessage()).find(), failure.getMessage());
    }
}
