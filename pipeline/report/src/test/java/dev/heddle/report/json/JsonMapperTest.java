package dev.heddle.report.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.command.RequestResults;
import dev.heddle.harness.inject.fault.CallFault;
import dev.heddle.harness.invariant.Leniency;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.run.ExecutionEnd;
import dev.heddle.harness.schedule.event.CallId;
import dev.heddle.harness.search.Pressure;
import dev.heddle.harness.search.SearchCoverage;
import dev.heddle.harness.search.SearchStatistics;
import dev.heddle.harness.search.Tally;
import dev.heddle.harness.search.ledger.Claim;
import dev.heddle.harness.search.ledger.FailureHistory;
import dev.heddle.harness.search.ledger.FailureKind;
import dev.heddle.harness.search.ledger.Ledger;
import dev.heddle.harness.search.ledger.LedgerEntry;
import dev.heddle.harness.search.ledger.Matrix;
import dev.heddle.harness.search.ledger.TrialStatus;
import dev.heddle.harness.world.call.CallPurpose;
import dev.heddle.harness.world.call.CallSite;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonMapperTest {
    private static final JsonMapper MAPPER = JsonMapper.DEFAULT;

    private record Sample(int count, Set<String> names, Path file) {}

    @Test
    void aTallyIsReadAsItWasWritten() {
        CallId call = new CallId(new CallId.Route("n*", "db", "get"), 2, "GET /", List.of("A.run"));
        var row = new Matrix.Row(Matrix.Stage.POLL, 1, new CallSite(call, CallPurpose.Consequence.NONE, "A.java:1", 7),
                "");
        SearchStatistics extent = new SearchStatistics(3, 1, 2, new TreeMap<>(Map.of(ExecutionEnd.values()[0], 2L)), 1,
                new TreeMap<>(Map.of(new Remark(Remark.Topic.NOT_UP, "n1", "a\tb"), 2L)),
                new TreeMap<>(Map.of("a cause", 1L)),
                Ledger.of(new Claim.CallFails(row, CallFault.SLOW, ""),
                        new LedgerEntry(TrialStatus.PASSED, "pause n1 3s", Optional.of(2L), Optional.empty()))
                        .plus(Ledger.of(new Claim.Restarted("POST /a"), LedgerEntry.obstructedBy("the ids differ")))
                        .plus(Ledger.ofLeniencies(List.of(Leniency.Rule.VARYING_FIELD.of("orders.token")))),
                new SearchCoverage(Set.of(new Remark(Remark.Topic.FAULT, "pause")), new RequestResults(new TreeMap<>(),
                        new TreeMap<>(
                                Map.of("GET /",
                                        new RequestResults.Best(RequestResults.RequestOutcome.REJECTED, "401"))))),
                Pressure.NONE, FailureHistory.of(FailureKind.named("a cause"), 1, 2)
                        .plus(FailureHistory.of(4, FailureHistory.Period.EMPTY)));
        for (Tally tally : new Tally[] {Tally.NONE, new Tally(2, Long.MAX_VALUE, 4, 3, extent, 5)}) {
            assertEquals(tally, MAPPER.read(MAPPER.write(tally), Tally.class));
        }
    }

    @Test
    void anyTextIsWrittenAsAsciiWithoutTagsAndReadBack() {
        Sample sample = new Sample(0, Set.of("</script><\\/$1\t\"\u007f\u2028\ud83d\ude00\ud800é".repeat(5000)), null);
        String json = MAPPER.write(sample);
        assertTrue(json.chars().allMatch(c -> c >= ' ' && c <= '~' && c != '<'));
        assertEquals(sample, MAPPER.read(json, Sample.class));
    }

    @Test
    void setsAreSortedAndPathsMoveWithTheirDirectory() {
        String json = new JsonMapper(Path.of("here")).write(new Sample(1, Set.of("c", "a", "b"), Path.of("here/x/y")));
        assertEquals("{\"count\":1,\"names\":[\"a\",\"b\",\"c\"],\"file\":\"x/y\"}", json);
        assertEquals(Path.of("there/x/y"), new JsonMapper(Path.of("there")).read(json, Sample.class).file());
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "", "[]", "{'count':1,'names':[]", "{'count':1,'names':[]}", "{'count':null,'names':[],'file':null}",
        "{'count':1.5,'names':[],'file':null}", "{'count':1,'names':null,'file':null}",
        "{'count':1,'names':[2],'file':null}"
    })
    void malformedInputIsRejected(String json) {
        assertThrows(IllegalArgumentException.class, () -> MAPPER.read(json.replace('\'', '"'), Sample.class));
    }

    @Test
    void aSyntaxErrorHasAPosition() {
        for (String json : List.of("{\n?}", "{}\n{}")) {
            String message = assertThrows(IllegalArgumentException.class, () -> JsonMapper.parse(json)).getMessage();
            assertTrue(message.startsWith("malformed JSON at line 2 column "), message);
        }
    }
}
