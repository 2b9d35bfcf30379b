package dev.heddle.extensions.trials.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.extensions.trials.outcome.Fact;
import dev.heddle.harness.invariant.Leniency;
import dev.heddle.harness.world.delivery.ClientRequest;
import dev.heddle.system.http.HttpMessage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PartnerCallsTest {
    private final PartnerCalls calls = new PartnerCalls();
    private final ClientRequest request = new ClientRequest(1, () -> "buy", 0);

    private void receive(String request, Map<String, String> headers, String body, int status) {
        calls.add("payments", HttpMessage.of(request + " HTTP/1.1", headers, body), status);
    }

    private List<Fact> facts() {
        return calls.facts(new StoredPayloads(stored -> Optional.empty()));
    }

    @Test
    void aCallIsNamedWithoutItsIdsAndKeepsItsValues() {
        receive("POST /charges/17", Map.of(), "{\"cents\": 5}", 200);
        assertEquals("POST payments/charges/*", facts().get(0).source().name());
        assertEquals(Map.of("target", "\"/charges/17\"", "body.cents", "5"), facts().get(0).fields());
    }

    @Test
    void aRepeatedCallCountsTwiceUnlessItHasTheSameIdempotencyKey() {
        receive("POST /charges", Map.of(), "", 200);
        receive("POST /charges", Map.of(), "", 200);
        assertEquals(2, facts().size());

        receive("POST /charges", Map.of("idempotency-key", "a"), "", 200);
        receive("POST /charges", Map.of("Idempotency-Key", "a"), "", 200);
        assertEquals(3, facts().size());

        receive("POST /refunds", Map.of("Idempotency-Key", "a"), "", 200);
        assertEquals(4, facts().size());
    }

    @Test
    void aRepeatedPutCountsOnce() {
        Stream.of("5", "5", "6", "5").forEach(price -> receive("PUT /prices/tea", Map.of(), price, 200));
        assertEquals(2, facts().size());
    }

    private interface Store {
        void put();

        CompletionStage<Void> send();

        CompletionStage<String> status();

        int getAndIncrement();
    }

    private void call(String fake, String method, boolean changedFake) throws NoSuchMethodException {
        calls.add(new PartnerCalls.FakeMethod(fake, Store.class.getMethod(method)), "tea", changedFake, request);
    }

    @Test
    void aRepeatedCallToAFakeCountsOnceIfOnlyTheFirstHasChangedIt() throws NoSuchMethodException {
        call("store", "put", true);
        call("store", "put", false);
        assertEquals(1, facts().size());
        call("mailer", "send", false);
        call("mailer", "send", false);
        assertEquals(3, facts().size());
    }

    @Test
    void aCallThatReturnsAValueCountsOnlyIfItChangesTheFake() throws NoSuchMethodException {
        call("store", "status", false);
        call("store", "getAndIncrement", true);
        assertEquals(List.of("store.getAndIncrement"), facts().stream().map(fact -> fact.source().name()).toList());
        assertEquals(List.of(), calls.leniencies());
    }

    @Test
    void theQueriesOfAFakeThatNeverChangesAreNamed() throws NoSuchMethodException {
        call("store", "put", true);
        call("stub", "status", false);
        assertEquals(List.of(Leniency.Rule.UNCHANGED_FAKE.of("stub.status")), calls.leniencies());
    }

    @Test
    void theCallsToAStubAreCountedWhateverTheirNames() throws NoSuchMethodException {
        call("store", "status", false);
        call("store", "put", true);
        call("stub", "status", false);
        call("stub", "status", false);
        call("stub", "getAndIncrement", false);
        assertEquals(List.of("stub.status", "stub.status", "stub.getAndIncrement"), calls.stubCalls(request));
        assertEquals(List.of(), calls.stubCalls(ClientRequest.NONE));
    }

    @Test
    void aFormAndAQueryHaveFields() {
        receive("POST /sms?nonce=x1", Map.of(), "to=%2B49&text=hello+ann&cents=5", 200);
        assertEquals(Map.of("target", "\"/sms\"", "query.nonce", "\"x1\"", "body.to", "\"+49\"", "body.text",
                "\"hello ann\"", "body.cents", "5"), facts().get(0).fields());
    }

    @Test
    void xmlHasFieldsAndLists() {
        receive("POST /orders", Map.of(), "<?xml version='1.0'?><o:order xmlns:o='urn:x' by='ann'><cents>5</cents>"
                + "<item>tea</item><item>jam</item></o:order>", 200);
        assertEquals(List.of(Map.of("", "\"tea\""), Map.of("", "\"jam\""),
                Map.of("target", "\"/orders\"", "body.order.by", "\"ann\"", "body.order.cents", "5")),
                facts().stream().map(Fact::fields).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"<a><b></a>", "dGVhCg==",
        "<!DOCTYPE a [<!ENTITY e SYSTEM 'file:///etc/passwd'>]><a>&e;</a>"})
    void otherBodiesStayTextAndNoEntityIsLoaded(String body) {
        receive("POST /notes", Map.of(), body, 200);
        assertEquals('"' + body + '"', facts().get(0).fields().get("body"));
    }

    @ParameterizedTest
    @CsvSource({"GET /rates, '', 200, 0", "POST /token, grant_type=password, 200, 0", "POST /charges, '', 402, 0",
        "POST /charges, '', 500, 1", "DELETE /holds, '', 204, 1"})
    void onlyACallThatMayHaveChangedSomethingCounts(String request, String body, int status, int count) {
        receive(request, Map.of(), body, status);
        assertEquals(count, facts().size());
    }

    @Test
    void jsonWithinAStringIsReadButMalformedJsonStaysText() {
        receive("POST /events", Map.of(), "{\"inner\": \"{\\\"cents\\\": 5}\", \"note\": \"[draft\"}", 200);
        assertEquals("5", facts().get(0).fields().get("body.inner.cents"));
        assertEquals("\"[draft\"", facts().get(0).fields().get("body.note"));
    }
}
