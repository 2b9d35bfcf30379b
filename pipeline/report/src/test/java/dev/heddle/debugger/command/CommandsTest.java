package dev.heddle.debugger.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.debugger.Counters;
import dev.heddle.debugger.TestDebugger;
import dev.heddle.harness.schedule.NetworkKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the output and errors of each debugger command. */
class CommandsTest {
    private final TestDebugger debugger = TestDebugger.ofChain();

    @Test
    void stepShowsItsEventAndEffects() {
        debugger.say("step 4");
        assertEquals("""
                   5  deliver n1 -> n2 Count{1} #1
                      n2 count: 0 -> 1\
                """, debugger.say("step"));
        assertEquals("""
                   6  fire n2 tick #1
                      send n2 -> n3 Count{2} #1
                      arm n2 tick #2
                   7  deliver n2 -> n3 Count{2} #1
                      n3 count: 0 -> 2
                      submit n3 note#1\
                """, debugger.say("s 2"));
    }

    @Test
    void initialNodeStateIsShownOnOneLine() {
        assertEquals("""
                   1  boot n1
                      n1 up count=0 notes=0
                      arm n1 tick #1\
                """, debugger.say("step"));
    }

    @Test
    void backShowsTheNewPosition() {
        debugger.say("goto 8");
        assertEquals("""
                after step 6 of 8: fire n2 tick #1
                next: deliver n2 -> n3 Count{2} #1\
                """, debugger.say("back 2"));
        assertEquals("at the beginning of 8 steps\nnext: boot n1", debugger.say("back 100"));
        assertTrue(debugger.refused("back").contains("already at the beginning"));
        assertTrue(debugger.say("goto 8", "back Count").contains("after step 7 of 8"));
        assertTrue(debugger.refused("back n1.count>5").contains("still after step 7"));
    }

    @Test
    void pendingNumbersMessagesByChannelAndMarksBlockedOnes() {
        debugger.say("goto 3", "fire n1", "fire n1", "command n3 5", "crash n3");
        assertEquals("""
                n1 -> n2
                   1  Count{1} #1
                   2  Count{1} #2  (waits: behind 1)
                timers
                   3  fire n1 tick #3  due in 50 ms
                   4  fire n2 tick #1  due\
                """, debugger.say("pending"));
    }

    @Test
    void udpMessagesWaitForACrashedNode() {
        TestDebugger udp = new TestDebugger(Counters.upTo(100), "boot n1\nboot n2\nfire n1 tick #1\n", NetworkKind.UDP);
        assertTrue(udp.say("run", "cut n1 -> n2", "pending").contains("   1  Count{1} #1  (waits: cut off)"));
        assertTrue(udp.say("pending").contains("cut: n1 -> n2"));
        assertTrue(udp.say("heal all", "crash n2", "pending").contains("   1  Count{1} #1  (waits: n2 is down)"));
        assertTrue(udp.refused("deliver 1").contains("is not possible now: n2 is down"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1               | deliver n1 -> n2 Count{1} #1
            deliver 1       | deliver n1 -> n2 Count{1} #1
            deliver Count   | deliver n1 -> n2 Count{1} #1
            deliver n1 n2   | deliver n1 -> n2 Count{1} #1
            drop 1          | drop n1 -> n2 Count{1} #1
            corrupt 1 variant 2 | corrupt n1 -> n2 Count{1} #1 variant 2
            duplicate Count | duplicate n1 -> n2 Count{1} #1
            fire n2         | fire n2 tick #1
            fire 4          | fire n3 tick #1
            crash n2        | crash n2
            cra n2          | crash n2
            cut n1 -> n3    | cut n1 -> n3
            skew n1 +5ms    | skew n1 +5ms
            command n1 7    | command c1 -> n1 7
            throw n2 during 1 | throw n2 during deliver n1 -> n2 Count{1} #1
            recovery-phase 3s | recovery-phase 3s
            """)
    void scheduleLinesAreCommandsAndCanBeAbbreviated(String line, String event) {
        debugger.say("goto 4", line);
        // These handlers do not support injected exceptions, so a throw becomes a plain delivery.
        String happened = event.startsWith("throw") ? "deliver n1 -> n2 Count{1} #1" : event;
        assertEquals(happened, debugger.session().timeline().step(5).event().line());
    }

    @Test
    void faultThatDoesNotTriggerIsReported() {
        assertTrue(debugger.say("goto 4", "crash n2 during 1 after write 1")
                .contains("instead of 'crash n2 during deliver n1 -> n2 Count{1} #1 after write 1'"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            stepp            | unknown command 'stepp'; did you mean step?
            s x              | invalid number of steps 'x'
            step 0           | invalid number of steps 'x'
            goto 9           | step 9 is out of range; the last step is 8
            goto             | missing argument; usage: goto N
            deliver 9        | there is no pending item 9
            deliver Vote     | no pending item matches 'Vote'
            fire tick        | matches 3 pending items; use a number: 2 n1 tick #2, 3 n2 tick #1, 4 n3 tick #1
            crash n9         | unknown node 'n9' (known: n1, n2, n3)
            crash            | expected the form
            command n1 x     | 'x' is no count
            cut n1           | expected the form
            recover n1       | 'recover n1' is not possible here: n1 is up
            deliver n2 -> n1 Count{1} #1 | is not possible here: n2 has sent nothing to n1 so far
            until Cuont      | no later step matches 'Cuont'; still after step 4; there is \
            no message, timer or task of kind 'Cuont' yet; did you mean Count? (known: tick, Count, note)
            until n1.cuont=1 | n1 has no field 'cuont'; did you mean count?
            until n7.count=1 | unknown node 'n7' in 'n7.count' (known: n1, n2, n3)
            until foo bar    | cannot stop at 'foo bar'; specify a message type
            until crash n7   | unknown node 'n7' (known: n1, n2, n3)
            break n1         | 'n1' is a node; use one of its fields (n1.FIELD), or an event (crash n1)
            back Cuont       | no earlier step matches 'Cuont'; still after step 4; there is no message
            save /dev/null/x | cannot write '/dev/null/x' ('/dev/null' is not a directory); choose another name
            save             | missing argument; usage: save FILE
            delete 3         | there is no breakpoint 3
            go 5 random      | expected 'go [N] [SEED]', but got '5 random'
            foo              | unknown command 'foo'; use 'help' to list the commands
            state n0         | unknown node 'n0'
            list some        | expected 'list' or 'list all'
            quit now         | unexpected argument 'now'
            """)
    void errorsSuggestAFix(String line, String refusal) {
        debugger.say("goto 4");
        String said = debugger.refused(line);
        assertTrue(said.contains(refusal.replace("'x'", line.equals("step 0") ? "'0'" : "'x'")), said);
        assertEquals(4, debugger.session().position());
        assertEquals(0, debugger.session().edits());
    }

    @Test
    void atTheBeginningThereIsNothingToExplain() {
        assertTrue(debugger.refused("why").contains("no step has run yet"));
    }

    @Test
    void untilStopsAtKindsEventsFieldsConditionsAndTheViolation() {
        for (String[] until : new String[][] {
            {"Count", "5"}, {"note", "8"}, {"fire", "4"}, {"fire n2 tick #1", "6"}, {"n3.count", "3"},
            {"n2.count=1", "5"}, {"n3.count>=2", "7"}, {"n3.notes > 0", "8"}, {"n2.up=true", "2"}, {"n3.count~2", "7"}
        }) {
            debugger.say("goto 0", "until " + until[0]);
            assertEquals(Integer.parseInt(until[1]), debugger.session().position(), until[0]);
        }
        TestDebugger broken = new TestDebugger(Counters.upTo(2), TestDebugger.CHAIN);
        assertTrue(broken.say("until violation").contains("below violated by n3: a count of 2"));
    }

    @Test
    void aConditionThatHoldsAlreadyIsNotMetAgain() {
        debugger.say("goto 5");
        assertTrue(debugger.refused("until n2.count=1").contains("no later step"));
    }

    @Test
    void breakpointsStopARunAStepAndTheFuzzer() {
        assertEquals("break 1: Count\nbreak 2: n3.notes", debugger.say("break Count", "break n3.notes"));
        assertTrue(debugger.say("goto 3", "run").endsWith("break 1: Count"));
        assertEquals(5, debugger.session().position());
        assertTrue(debugger.say("step 10").endsWith("break 1: Count"));
        assertEquals(7, debugger.session().position());
        assertTrue(debugger.say("run").endsWith("break 2: n3.notes"));
        assertEquals("   1  Count\n   2  n3.notes", debugger.say("breaks"));
        assertEquals("   2  n3.notes", debugger.say("delete 1", "breaks"));
        assertEquals("no breakpoints", debugger.say("delete", "breaks"));
        debugger.say("goto 3", "break Count", "until n3.count=2");
        assertEquals(5, debugger.session().position());
        debugger.say("delete", "goto 3", "forget", "break n2.count>=2");
        assertTrue(debugger.say("go 500 1").contains("break 4: n2.count>=2"), debugger.say("where"));
    }

    @Test
    void breakpointOnAnUnseenNameIsKeptWithAWarning() {
        assertEquals("""
                break 1: Cuont
                there is no message, timer or task of kind 'Cuont' yet; did you mean Count?\
                 (known: tick, Count, note)\
                """, debugger.say("break Cuont"));
        assertEquals("break 2: Count", debugger.say("break Count"));
        TestDebugger nothing = new TestDebugger(Counters.upTo(100), "");
        assertEquals("""
                break 1: Count
                there is no message, timer or task of kind 'Count' yet
                break 2: n1.count=1
                n1 has no fields yet\
                """, nothing.say("break Count", "break n1.count=1"));
        assertTrue(nothing.say("boot", "fire n3", "deliver Count", "goto 0", "run").endsWith("break 1: Count"));
    }

    @Test
    void aViolationIsAnnouncedOnceWithItsNodes() {
        TestDebugger broken = new TestDebugger(Counters.upTo(2), TestDebugger.CHAIN);
        String first = broken.say("run");
        assertTrue(first.endsWith("below violated by n3: a count of 2\n  n3 up count=2 notes=0"), first);
        assertTrue(broken.say("back", "step").endsWith("below violated by n3: a count of 2"));
        assertEquals("the execution has ended (below violated); 'back' returns to the previous step,"
                + " and 'pending' lists other events", broken.refused("step"));
    }

    @Test
    void whyLeadsBackToExternalEvents() {
        assertEquals("""
                   8  run n3 note#1
                      because of step 7: deliver n2 -> n3 Count{2} #1
                      because of step 6: fire n2 tick #1
                      because of step 2: boot n2\
                """, debugger.say("why step 8"));
        assertTrue(debugger.say("goto 7", "why note").endsWith("because of step 2: boot n2"));
        assertTrue(debugger.say("why step 1").endsWith("no earlier step caused it"));
        assertTrue(debugger.refused("why step 99").contains("step 99 is out of range"));
    }

    @Test
    void listMarksWhatComesNextAndWhatCannotHappen() {
        String said = debugger.say("goto 4", "drop 1", "list");
        assertTrue(said.endsWith("""
                   5  drop n1 -> n2 Count{1} #1
                >  -  deliver n1 -> n2 Count{1} #1
                   6  fire n2 tick #1
                   -  deliver n2 -> n3 Count{2} #1
                   -  run n3 note#1"""), said);
    }

    @Test
    void editReportsItsEffectOnLaterEvents() {
        assertTrue(debugger.say("goto 4", "drop 1").endsWith("the rest of the schedule: 1 of 4 events still happens,"
                + " 3 cannot, starting with 'deliver n1 -> n2 Count{1} #1'; at the end, after step 6, no violation"));
        assertEquals("4 events removed", debugger.say("forget"));
    }

    @Test
    void finishRunsARecoveryPhase() {
        assertTrue(debugger.say("goto 6", "finish").contains("2 steps ran automatically"), debugger.say("where"));
        assertTrue(debugger.say("back 2", "step").contains("deliver n2 -> n3 Count{2} #1  (automatic)"));
    }

    @Test
    void bootWithoutArgumentsBootsAllNodes() {
        TestDebugger nothing = new TestDebugger(Counters.upTo(100), "");
        assertEquals(3, nothing.say("boot").lines().filter(l -> l.contains("  boot n")).count());
        assertTrue(nothing.refused("boot").contains("all nodes have already booted"));
    }

    @Test
    void saveWritesTheScheduleWithoutOverwriting(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("kept.schedule");
        debugger.say("goto 4", "drop 1");
        assertEquals("saved 5 events in " + file + ", replayed strictly: no violation",
                debugger.say("save " + file));
        List<String> lines = Files.readAllLines(file);
        assertEquals("drop n1 -> n2 Count{1} #1", lines.get(lines.size() - 1));
        assertTrue(lines.contains("origin: edited"), lines::toString);
        assertTrue(debugger.refused("save " + file).contains("exists; choose another name"));
        assertEquals("cannot write '" + directory.resolve("no/where") + "' (no such directory: "
                + directory.resolve("no")
                + "); choose another name", debugger.refused("save " + directory.resolve("no/where")));
        assertEquals("'" + directory + "' is a directory; specify a file like " + directory.resolve("saved.schedule"),
                debugger.refused("save " + directory));
    }

    @Test
    void helpNamesEveryCommandAndEveryEvent() {
        String help = debugger.say("help");
        for (String word : debugger.interpreter().completions("")) {
            assertTrue(help.contains("  " + word), word);
            assertFalse(debugger.say("help " + word).isEmpty(), word);
        }
        assertEquals("crash n1", debugger.say("help crash"));
        assertTrue(debugger.refused("help halp").contains("unknown command 'halp'; did you mean help?"));
    }

    @Test
    void tabOffersMatchingCompletions() {
        debugger.say("goto 4");
        assertTrue(debugger.interpreter().completions("").containsAll(List.of("step", "back", "deliver", "crash")));
        assertTrue(debugger.interpreter().completions("until ")
                .containsAll(List.of("n1", "Count", "note", "n1.count", "violation")));
        assertEquals(List.of("n1", "n2", "n3"), debugger.interpreter().completions("state "));
    }

    @Test
    void commentsAndEmptyLinesDoNothingAndQuitEnds() {
        assertTrue(debugger.interpreter().execute("  # a comment"));
        assertTrue(debugger.interpreter().execute(""));
        assertFalse(debugger.interpreter().execute("quit"));
    }

    @Test
    void messagesWaitInAMailbox() {
        TestDebugger mail = new TestDebugger(Counters.upTo(100), "boot n1");
        mail.say("step", "command n1 1", "command n1 3");
        assertTrue(mail.say("arrive 1").contains("arrive c1 -> n1 Count{1} #1"));
        assertTrue(mail.say("1").contains("instead of 'deliver c1 -> n1 Count{3} #1'"));
        assertTrue(mail.say("pending").endsWith("""
                mailboxes and tasks
                   2  deliver c1 -> n1 Count{1} #1
                   3  deliver c1 -> n1 Count{3} #1  (waits: queued behind other tasks)"""), mail.say("pending"));
        assertTrue(mail.refused("3").contains("is not possible now: queued behind other tasks"));
        assertTrue(mail.say("2").contains("n1 count: 0 -> 1"));
    }
}
