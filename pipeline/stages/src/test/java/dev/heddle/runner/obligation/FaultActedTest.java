package dev.heddle.runner.obligation;

import dev.heddle.harness.invariant.Remark.Topic;
import java.util.List;
import org.junit.jupiter.api.Test;

class FaultActedTest {
    private final FakeSearch search = new FakeSearch();
    private final Obligation acted = new FaultActed(List.of("crash", "partition"));

    @Test
    void oneOfTheEnabledFaultsMustTakeEffect() {
        search.remark(Topic.FAULT, "pause");
        search.assertMissing(acted, "no fault took effect (enabled: crash, partition); tolerate a fault that can hit"
                + " this system or, if these can, search longer");

        search.remark(Topic.FAULT, "partition");
        search.assertMet(acted);
    }
}
