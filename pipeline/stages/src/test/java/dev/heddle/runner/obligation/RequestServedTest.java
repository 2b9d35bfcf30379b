package dev.heddle.runner.obligation;

import dev.heddle.harness.inject.command.RequestResults.Best;
import dev.heddle.harness.inject.command.RequestResults.RequestOutcome;
import dev.heddle.harness.invariant.Remark.Topic;
import dev.heddle.harness.invariant.Reply;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class RequestServedTest {
    private final FakeSearch search = new FakeSearch();
    private final Obligation served = new RequestServed("POST /orders");

    private void assertNeverSucceeded(String clause) {
        search.assertMissing(served, "the request 'POST /orders' never succeeded: " + clause);
    }

    @ParameterizedTest
    @EnumSource(names = {"SUCCEEDED", "HANDLED", "REJECTED_AS_EXPECTED"})
    void oneSuccessIsEnough(RequestOutcome best) {
        search.request("POST /orders", best);

        search.assertMet(served);
    }

    @Test
    void anotherKindOfRequestDoesNotCount() {
        search.request("GET /health", RequestOutcome.SUCCEEDED);

        assertNeverSucceeded("it was never sent; increase the time limit or the number of executions");
    }

    @Test
    void aRejectionMayBeDeclared() {
        search.request("POST /orders", new Best(RequestOutcome.REJECTED, "401 Unauthorized", 401));

        assertNeverSucceeded("it got 401 Unauthorized; correct the request or, if that status is intended, declare it"
                + " with .expectsStatus(\"POST /orders\", 401)");
    }

    @ParameterizedTest
    @ValueSource(ints = {Reply.REFUSAL, Reply.NO_STATUS})
    void aRejectionWithoutAStatusCannotBeDeclared(int status) {
        search.request("POST /orders", new Best(RequestOutcome.REJECTED, "Refused", status));

        assertNeverSucceeded("it got Refused; correct the request");
    }

    @ParameterizedTest
    @EnumSource(names = {"FAILED", "FAILED_AFTER_FAULT"})
    void errorsPointToABlockedCallIfThereIsOne(RequestOutcome best) {
        search.request("POST /orders", new Best(best, "500"));
        assertNeverSucceeded("all its replies were errors, such as 500; correct the request, or add"
                + " Property.staysAvailable to see why");

        search.remark(Topic.BLOCKED_CALL, "connects to redis:6379");
        assertNeverSucceeded("all its replies were errors, such as 500; Heddle blocked a call when the application"
                + " connects to redis:6379, so a service may be missing");
    }

    @Test
    void aRequestMayLackACapturedValue() {
        search.request("POST /orders", RequestOutcome.NOT_SENT);

        assertNeverSucceeded("it needs a value that no earlier reply had; correct the capture, or the request that"
                + " should supply it");
    }

    @Test
    void sendingIsNoSuccess() {
        search.request("POST /orders", RequestOutcome.SENT);

        assertNeverSucceeded("it was not handled, or got no reply; check that its receiver is running and accepts it,"
                + " or add Property.repliesToEachCommand to see why");
    }
}
