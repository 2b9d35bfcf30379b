package dev.heddle.akka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.trace.ExecutionRecorder;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.log.LogLine;
import dev.heddle.harness.world.log.Note;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Application log lines, and notes for explanations, are attributed to the step that wrote them. */
class LogTest {
    private static List<LogLine> logged(String caseName) {
        try (Rig rig = Rig.of("Logged", caseName)) {
            ExecutionRecorder recorder = new ExecutionRecorder();
            rig.coordinator().run(1, Script.start().command("go"), recorder);
            return recorder.record().steps().stream()
                    .filter(step -> step.event().line().equals("deliver c1 -> n1 go #1"))
                    .flatMap(step -> step.output().log().stream())
                    .toList();
        }
    }

    @Test
    void allLoggersAreRecordedAtInfoAndAbove() {
        assertEquals(
                List.of(new LogLine("n1", "INFO", "own go"), new LogLine("n1", "WARN", "slf4j 1 of 2"),
                        new LogLine("n1", "ERROR", "fluent value: java.lang.IllegalStateException: cause"),
                        new LogLine("n1", "OUT", "printed in two parts"), new LogLine("n1", "ERR", "true false")),
                logged("untyped"));
    }

    @Test
    void typedActorsAndTheirSupervisionLogToo() {
        List<LogLine> lines = logged("typed");
        assertEquals(new LogLine("n1", "INFO", "typed go"), lines.get(0));
        assertTrue(lines.get(1).text().endsWith("java.lang.IllegalArgumentException: no"), lines.toString());
    }

    @Test
    void excessiveLogOutputIsTruncated() {
        List<LogLine> lines = logged("flood");
        assertEquals(1_000, lines.size());
        assertEquals("line 999", lines.get(999).text());
    }

    @Test
    void withoutARecorderNothingIsKeptAndNothingReachesTheTerminal() {
        PrintStream terminal = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed));
        try (Rig rig = Rig.of("Logged", "untyped")) {
            rig.coordinator().run(1, Script.start().command("go"), StepListener.NONE);
            assertEquals(List.of(), rig.coordinator().world().log().lines());
            System.out.print("ours");
        } finally {
            System.setOut(terminal);
        }
        assertEquals("ours", printed.toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            typed-absences | set set cancel | replaces the pending timer tick; cancels the timer tick
            typed-absences | set fail | loses the periodic timer tick .set at .*; is being restarted .*Exception: no
            typed-absences | a unstash b    | never unstashes b
            absences       | ask            | never gets a reply to its ask; never handles the stashed question
            absences       | ask unstash    | ''
            absences       | fail           | is being restarted by its supervisor .*IllegalStateException: no
            """)
    void setbacksAndUnmetExpectationsAreNoted(String caseName, String commands, String expected) {
        Script script = Script.start();
        List.of(commands.split(" ")).forEach(script::command);
        List<Note> notes = new ArrayList<>();
        try (Rig rig = Rig.of("Logged", caseName)) {
            rig.coordinator().run(1, script, new StepListener() {
                @Override
                public void begins(World world) {
                    world.log().notes().begin(true, "");
                }

                @Override
                public void stepped(Action action, World world) {
                    for (Note note : world.log().notes().take()) {
                        switch (note.kind()) {
                            case SETBACK, EXPECTATION -> notes.add(note);
                            case COMPLETION -> notes.removeIf(open -> open.about().equals(note.about()));
                            default -> {}
                        }
                    }
                }
            });
        }
        String words = Clause.join("; ", notes.stream().map(Note::clause).toList()).words();
        assertTrue(words.matches(expected), words);
    }
}
