package dev.heddle.harness.invariant.coverage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.schedule.Replacement;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReplacementCaveatsTest {
    @Test
    void eachReplacementThatWasUsedHasOneLineWithItsSwitchAndWhatItLacks() {
        Caveats caveats = new Caveats(Set.of(Remark.ofUsed(Replacement.JOURNAL, "jdbc-read-journal"),
                Remark.ofUsed(Replacement.JOURNAL, "jdbc-journal"), Remark.ofUsed(Replacement.SCHEDULER)));

        assertEquals(List.of(
                "Heddle replaced the scheduler (--real scheduler turns this off); the replacement lacks "
                        + Replacement.SCHEDULER.lacks(),
                "Heddle replaced jdbc-journal, jdbc-read-journal (--real journal turns this off); the replacement"
                        + " lacks " + Replacement.JOURNAL.lacks()),
                caveats.notCovered());
    }
}
