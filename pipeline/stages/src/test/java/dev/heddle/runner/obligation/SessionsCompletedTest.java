package dev.heddle.runner.obligation;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Remark.Topic;
import org.junit.jupiter.api.Test;

class SessionsCompletedTest {
    private final FakeSearch search = new FakeSearch();
    private final Obligation sessions = new SessionsCompleted("shopper");

    @Test
    void theClientItselfMustCompleteASession() {
        search.remark(Topic.SESSION_COMPLETED, "admin", "");
        search.assertMissing(sessions, "no session of the client shopper reached a server and ran to completion; check"
                + " where it blocks and which address it connects to, or run more executions");

        search.remark(Topic.SESSION_COMPLETED, "shopper", "");
        search.assertMet(sessions);
    }

    @Test
    void aLostAssertionRefutesItAlthoughSessionsComplete() {
        search.remark(Topic.SESSION_COMPLETED, "shopper", "");
        search.remark(Topic.LOST_ASSERTION, "shopper", "Shopper.java:12");

        search.assertRefuted(sessions, "an assertion in the client shopper failed in a future that was never read, at"
                + " Shopper.java:12; wait for that future");
    }

    @Test
    void executionsThatAPauseMayHaveCutShortDoNotCount() {
        search.remark(Topic.SESSION_COMPLETED, "shopper", "");
        search.count(new Remark(Topic.UNFINISHED_AFTER_PAUSE, "shopper", ""), 6);
        search.count(new Remark(Topic.UNFINISHED, "shopper", ""), 1);
        search.assertMet(sessions);

        search.count(new Remark(Topic.UNFINISHED, "shopper", ""), 2);
        search.assertRefuted(sessions, "in 2 of 10 executions, most sessions of shopper did not finish; add"
                + " Property.repliesToEachCommand for an explanation, or make executions longer");
    }

    @Test
    void sessionsMustFinishInMostExecutions() {
        search.remark(Topic.SESSION_COMPLETED, "shopper", "");
        search.count(new Remark(Topic.UNFINISHED, "shopper", ""), 4);
        search.assertMet(sessions);

        search.count(new Remark(Topic.UNFINISHED, "shopper", ""), 5);
        search.assertRefuted(sessions, "in 5 of 10 executions, most sessions of shopper did not finish; add"
                + " Property.repliesToEachCommand for an explanation, or make executions longer");
    }
}
