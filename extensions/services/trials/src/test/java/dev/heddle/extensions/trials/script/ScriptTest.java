package dev.heddle.extensions.trials.script;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.ScheduleException;
import dev.heddle.harness.schedule.ScheduleFormat;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScriptTest {

    private static final String HEADER = """
            heddle-schedule 2
            target: shop
            nodes: 2
            network: fifo
            seed: 1
            timing: simulated

            """;

    private static Script parse(String lines) throws ScheduleException {
        return Script.of(
                ScheduleFormat.parse(HEADER + lines.replace(" ; ", "\n") + "\n", "test", Faults.VOCABULARY).events());
    }

    private static String written(Script script) {
        return script.events().stream().map(Event::line).collect(Collectors.joining(" ; "));
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "state in rows ; unread GET /a ; wait 60s ; pace 10s ; send 3 times n1 POST /a ; check for 0s",
        "send n1 POST /a ; held-at reply to n1 -> db update wallets #1 ; meanwhile n2 POST /b ; check for 640s",
        "send n1 buy ; held-at message Take to n1/shop #2 ; meanwhile with the same values n1 buy ; check for 1s",
        "send n1 POST /a ; held-at line Shop.java:7 #1 ; meanwhile n1 POST /a ; check for 1s",
        "send n1 POST /a ; then n1 POST /b ; check for 0s",
        "send n1 PUT /a ; extra n1 PUT /a ; check for 0s",
        "send n1 POST /a ; restart all with power loss ; send n1 GET /a ; check for 120s"})
    void aScriptIsWrittenAsItWasRead(String lines) throws ScheduleException {
        assertEquals(lines, written(parse(lines)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            meanwhile n1 POST /a ; check for 1s                      | 'meanwhile n1 POST /a' must follow a 'send' line
            send n1 a ; held-at dawn ; meanwhile n1 b ; check for 1s | invalid point in 'held-at dawn'
            """)
    void linesInAnOrderThatMakesNoSenseAreRejected(String lines, String message) {
        String actual = assertThrows(IllegalArgumentException.class, () -> parse(lines)).getMessage();
        assertTrue(actual.contains(message), actual);
    }

    @Test
    void aReductionLacksOneKindOfRequestOfTheSetup() throws ScheduleException {
        Script script = parse("send n1 a ; send 2 times n1 b ; send n1 c ; meanwhile n1 c ; check for 1s");
        assertEquals(
                List.of("send n1 a ; send n1 c ; meanwhile n1 c ; check for 1s",
                        "send 2 times n1 b ; send n1 c ; meanwhile n1 c ; check for 1s"),
                script.reductions().stream().map(ScriptTest::written).toList());
    }
}
