package dev.heddle.extensions.trials.list;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.api.Scenario;
import dev.heddle.api.ScenarioSpec;
import dev.heddle.extensions.trials.data.OutcomeSource;
import dev.heddle.extensions.trials.data.PartnerCalls;
import dev.heddle.extensions.trials.outcome.ClockSpan;
import dev.heddle.extensions.trials.outcome.Fact;
import dev.heddle.extensions.trials.outcome.FactSource;
import dev.heddle.extensions.trials.outcome.Observation;
import dev.heddle.harness.inject.command.ListedRequest;
import dev.heddle.harness.inject.command.RequestList;
import dev.heddle.harness.invariant.Leniency;
import dev.heddle.requests.httpfile.ResolvedRequest;
import dev.heddle.system.http.HttpMessage;
import dev.heddle.system.journal.StoredObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RequestListSessionTest {
    private static final String LOGIN = "POST /login";
    private static final String CREATE = "POST /carts";
    private static final String UPDATE = "PUT /carts/{{cart.id}}";
    private static final String FILE = """
            POST http://localhost/login

            ###
            # @name cart
            POST http://localhost/carts

            {{$uuid}}

            ###
            PUT http://localhost/carts/{{cart.response.body.$.id}}

            {"size": 1}

            ###
            DELETE http://bank/holds
            """;

    private final List<OutcomeSource> sources = new ArrayList<>();
    private ListedFile file;
    private ScenarioListSession session;
    private int operation;

    private final class SystemWithSources implements ScenarioListSession.SystemData {
        @Override
        public List<OutcomeSource> sources() {
            return sources;
        }

        @Override
        public List<Map.Entry<FactSource, Object>> actorStates() {
            FactSource cache = new FactSource(FactSource.SourceKind.PRIVATE_STATE, "Cache");
            return List.of(Map.entry(cache, Map.of("hits", 1, "hitsToday", 1, "recent", List.of("tea"))));
        }

        @Override
        public List<String> ignoredNames() {
            return List.of("hits", "Cache.recent");
        }

        @Override
        public Optional<Object> deserialize(StoredObject.Serialized stored) {
            return Optional.empty();
        }
    }

    @BeforeEach
    void readFile(@TempDir Path directory) throws IOException {
        Path path = Files.writeString(directory.resolve("shop.http"), FILE);
        file = new ListedFile(new ScenarioSpec.RequestFile(path.toString(), null));
        session = new ScenarioListSession(Optional.of(file), new SystemWithSources(), Instant.EPOCH);
    }

    private FileCall send(String command) {
        operation++;
        return session.fileClient().orElseThrow().call(command, operation, Duration.ZERO).orElseThrow();
    }

    private ResolvedRequest requestFor(String command) {
        return send(command).request().orElseThrow();
    }

    private void exchange(String command, int status, Map<String, String> headers, String body) {
        send(command).replied().accept(HttpMessage.of("HTTP/1.1 " + status + " ", headers, body));
    }

    private void createCart(int id) {
        exchange(CREATE, 201, Map.of(), "{\"id\": " + id + "}");
    }

    private List<ListedRequest> listed() {
        return file.requests(List.of(Scenario.process("shop", none -> {}), Scenario.process("bank", none -> {})));
    }

    @Test
    void withoutTokensEachLaterRequestNeedsTheLogin() {
        assertEquals(List.of(List.of(), List.of(LOGIN), List.of(CREATE, LOGIN), List.of(LOGIN)),
                listed().stream().map(request -> request.links().needs()).toList());
    }

    @Test
    void onlyAHostThatNamesAProcessSelectsIt() {
        assertEquals(List.of("shop", "bank"), listed().get(0).receivers());
        assertEquals(List.of("bank"), listed().get(3).receivers());
    }

    @Test
    void aRequestIsNotSentUntilASuccessfulReplyHasSuppliedItsValue() {
        exchange(CREATE, 409, Map.of(), "{\"id\": 1}");
        assertFalse(session.canSend(UPDATE));
        assertEquals(Optional.empty(), send(UPDATE).request());

        createCart(7);
        assertTrue(session.canSend(UPDATE));
        assertEquals("/carts/7", requestFor(UPDATE).target());
    }

    @Test
    void aScriptDecidesWhichReplyIsCaptured() {
        session.prepare(1);
        createCart(7);
        assertFalse(session.canSend(UPDATE));

        session.capture(operation);
        assertTrue(session.canSend(UPDATE));
    }

    @Test
    void aSeedRepeatsItsValuesUntilTheClientStartsOver() {
        session.prepare(1);
        String first = requestFor(CREATE).body();
        session.prepare(1);
        assertEquals(first, requestFor(CREATE).body());

        session.startOver();
        session.prepare(1);
        assertNotEquals(first, requestFor(CREATE).body());
    }

    @Test
    void cookiesAreSentUntilTheServerDeletesThem() {
        exchange(LOGIN, 200, Map.of("Set-Cookie", "sid=1; Path=/\ntheme=dark"), "");
        assertEquals("sid=1; theme=dark", requestFor(CREATE).headers().get("Cookie"));

        exchange(LOGIN, 200, Map.of("Set-Cookie", "sid=gone; Max-Age=0\ntheme="), "");
        assertNull(requestFor(CREATE).headers().get("Cookie"));
    }

    @Test
    void onlyAnUpdateHasEditsAndACommandCanSendOne() {
        createCart(7);
        assertEquals(List.of(), session.singleFieldEdits(operation));

        send(UPDATE);
        assertEquals(List.of("{\"size\":2}"), session.singleFieldEdits(operation));
        assertEquals("{\"size\":2}", requestFor(UPDATE + RequestList.WITH_BODY + "{\"size\":2}").body());
    }

    @Test
    void aCheckpointRestoresTheVariablesAndTheData() {
        PartnerCalls calls = new PartnerCalls();
        sources.add(calls);
        createCart(7);
        BooleanSupplier restore = session.checkpoint().orElseThrow();
        createCart(8);
        calls.add("payments", HttpMessage.of("POST /charges HTTP/1.1", Map.of(), "5"), 200);
        assertEquals(1, session.keptFacts().size());

        assertTrue(restore.getAsBoolean());
        assertEquals("/carts/7", requestFor(UPDATE).target());
        assertEquals(List.of(), session.keptFacts());
    }

    @Test
    void theClientsUniqueValuesAreMarkedInAnOutcome() {
        String unique = requestFor(CREATE).body();
        FactSource carts = new FactSource(FactSource.SourceKind.ROW, "carts");
        Observation empty = new Observation(Map.of(), Observation.KnownIds.NONE,
                new ClockSpan(Instant.EPOCH, Instant.EPOCH, Instant.EPOCH));
        assertEquals(empty.plus(Fact.ofDocument(carts, Map.of("name", "cart <unique 0>"))),
                session.withMarkedUniqueValues(empty.plus(Fact.ofDocument(carts, Map.of("name", "cart " + unique)))));
    }

    @Test
    void aNameIgnoresAWholeFieldOrList() {
        var ofCommands = new ScenarioListSession(Optional.empty(), new SystemWithSources(), Instant.EPOCH);
        assertEquals(List.of(Map.of("hitsToday", "1")), ofCommands.actorFacts().stream().map(Fact::fields).toList());
        assertEquals(Stream.of("Cache: hits", "Cache: recent[]").map(Leniency.Rule.IGNORED_FIELD::of).toList(),
                ofCommands.leniencies());
    }

    @Test
    void actorsArePartOfTheOutcomeOnlyWithoutARequestFile() {
        assertEquals(List.of(), session.actorFacts());
        var ofCommands = new ScenarioListSession(Optional.empty(), new SystemWithSources(), Instant.EPOCH);
        assertEquals(1, ofCommands.actorFacts().size());
    }
}
