package dev.heddle.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.explanationfiles.SavedSchedules;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.runner.Replay;
import dev.heddle.runner.ResolvedTarget;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class ClassicMistakesTest {
    @AutoClose
    private static final SavedSchedules SCHEDULES = new SavedSchedules(ClassicMistakesTest.class);

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            lostUpdate      | runs "UPDATE account SET balance = 1"
            writeSkew       | could not serialize access
            blindRetry      | never reads the result of commit
            skippedSequence | commits "INSERT INTO outbox (event) VALUES ('e7')"
            orphanedLock    | on a lock held by connection 1 of n2
            """)
    void aMistakeIsExplainedAndItsFixPasses(String name, String fact) throws Exception {
        SCHEDULES.tells(name, fact);
        Schedule saved = ScheduleFormat.read(Path.of("schedules", name + ".schedule"), Faults.VOCABULARY);
        Schedule fixed = new Schedule(saved.header().withBugs(List.of()), saved.events());
        try (ResolvedTarget target = SCHEDULES.open(fixed.header())) {
            assertEquals(new Outcome.Passed(),
                    Replay.recording(fixed).run(target.target(), target.invariants()).outcome());
        }
    }
}
