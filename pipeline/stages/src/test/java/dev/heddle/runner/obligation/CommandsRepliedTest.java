package dev.heddle.runner.obligation;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Remark.Topic;
import org.junit.jupiter.api.Test;

class CommandsRepliedTest {
    private final FakeSearch search = new FakeSearch();
    private final Obligation ask = new CommandsReplied("ask");

    private void count(String kind, long replied, long notReplied) {
        search.count(new Remark(Topic.HAS_REPLIES, kind, ""), 1);
        search.count(new Remark(Topic.REPLIED, kind, ""), replied);
        search.count(new Remark(Topic.NOT_REPLIED, kind, ""), notReplied);
    }

    @Test
    void atLeastHalfOfTheCommandsMustGetAReply() {
        count("ask", 50, 50);
        search.assertMet(ask);

        count("ask", 6, 764);
        search.assertRefuted(ask, "most commands got no reply, although no fault was injected: 'ask' got none in 764"
                + " of 770 cases; add Property.repliesToEachCommand to see why or, if replies take long, make"
                + " executions longer");
    }

    @Test
    void aFewCommandsShowNothing() {
        count("ask", 1, 4);

        search.assertMet(ask);
    }

    @Test
    void oneWayCommandsDoNotCount() {
        count("ask", 1, 6);
        count("read", 10, 0);
        search.count(new Remark(Topic.NOT_REPLIED, "tell", ""), 1_000);

        search.assertMet(ask);
    }

    @Test
    void aKindThatGetsItsRepliesIsNotBlamed() {
        count("ask", 10, 0);
        count("read", 1, 100);

        search.assertMet(ask);
    }
}
