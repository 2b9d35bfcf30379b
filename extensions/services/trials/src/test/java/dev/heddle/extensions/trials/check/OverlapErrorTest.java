package dev.heddle.extensions.trials.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.extensions.trials.play.Exchange;
import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.ListedSend;
import dev.heddle.extensions.trials.script.Perturbation.Overlap;
import dev.heddle.extensions.trials.script.Script;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OverlapErrorTest {
    private static final ListedSend FAILED = new ListedSend("n1", "PUT /a with the body 1");

    /** Returns a serial run in which the failed request gets 500 only at the given position. */
    private static Transcript serialRun(Script script, int failingPosition) {
        List<ListedSend> sends = script.perturbation().sends();
        List<Exchange> exchanges = IntStream.range(0, sends.size())
                .mapToObj(i -> exchange(sends.get(i), i == failingPosition && sends.get(i).equals(FAILED))).toList();
        return new Transcript(List.of(), exchanges, List.of(), Transcript.Progress.COMPLETE);
    }

    private static Exchange exchange(ListedSend send, boolean fails) {
        Exchange.Details details =
                new Exchange.Details(List.of(), Exchange.Work.NONE, List.of(), 0);
        return fails ? new Exchange(send, Exchange.Fate.FAILED, 500, "", details)
                : new Exchange(send, Exchange.Fate.ACKNOWLEDGED, 200, "", details);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PUT /a with the body 1 | -1 | when it overlaps with itself
            PUT /a with the body 2 | -1 | when it overlaps with PUT /a with the body 2
            DELETE /a              | -1 | when it overlaps with DELETE /a
            PUT /a with the body 1 |  1 | when it is sent twice, even without an overlap
            DELETE /a              |  1 | when it follows DELETE /a, even without an overlap
            DELETE /a              |  0 | even without an overlap
            """)
    void theCircumstanceNamesWhatTheErrorNeeds(String other, int failingPosition, String expected) {
        Overlap overlap = new Overlap(new ListedSend("n1", other), Optional.empty(), FAILED, false);
        Script script = Script.serial(List.of(), Script.Waits.SHORTEST).with(overlap);

        assertEquals(expected,
                new OverlapError(script, overlap, 1, 500).circumstance(order -> serialRun(order, failingPosition)));
    }
}
