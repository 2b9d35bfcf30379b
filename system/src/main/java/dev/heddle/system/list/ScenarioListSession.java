package dev.heddle.system.list;

import dev.heddle.api.HttpReply;
import dev.heddle.harness.inject.command.RequestList;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.invariant.outcome.Fact;
import dev.heddle.harness.invariant.outcome.FactSource;
import dev.heddle.harness.invariant.outcome.Observation;
import dev.heddle.harness.invariant.outcome.ReadFacts;
import dev.heddle.harness.support.text.ObjectDocument;
import dev.heddle.harness.support.text.RequestKinds;
import dev.heddle.harness.world.ListSession;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.system.command.KeptReply;
import dev.heddle.system.journal.StoredObject;
import dev.heddle.system.outcome.JsonDocuments;
import dev.heddle.system.outcome.OutcomeSource;
import dev.heddle.system.outcome.StoredPayloads;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The client of a scenario's list of requests in one execution, with the data that these requests change. */
public final class ScenarioListSession implements ListSession {
    private static final String UNIQUE = "<unique>";

    private final Optional<FileClient> client;
    private final SystemData data;
    private final StoredPayloads payloads;

    /** The parts of a system under test that hold data. */
    public interface SystemData {
        List<OutcomeSource> sources();

        /** Returns the application's actors or their states, by a name that all equal actors share. */
        List<Map.Entry<String, Object>> actorStates();

        /** Deserializes an object with the classes of a running process, if one can. */
        Optional<Object> deserialize(StoredObject.Serialized stored);
    }

    /** @param start the wall-clock time at which the execution begins */
    public ScenarioListSession(Optional<ListedFile> file, SystemData data, Instant start) {
        client = file.map(listed -> new FileClient(listed, start));
        this.data = data;
        payloads = new StoredPayloads(data::deserialize);
    }

    /** Returns the client of the request file, or empty if the list consists of commands to actors. */
    public Optional<FileClient> fileClient() {
        return client;
    }

    @Override
    public boolean canSend(String command) {
        return client.map(sender -> sender.canSend(command)).orElse(true);
    }

    @Override
    public void prepare(long valueSeed) {
        client.ifPresent(sender -> sender.prepare(valueSeed));
    }

    @Override
    public void capture(int operation) {
        client.ifPresent(sender -> sender.capture(operation));
    }

    @Override
    public void startOver() {
        client.ifPresent(FileClient::startOver);
    }

    @Override
    public List<String> singleFieldEdits(int operation) {
        return client.map(sender -> sender.singleFieldEdits(operation)).orElse(List.of());
    }

    @Override
    public List<Fact> factsOf(String command, Reply reply) {
        Object value = KeptReply.originalIn(reply);
        String name = RequestList.nameIn(command);
        if (value instanceof HttpReply http) {
            return ReadFacts.ofHttp(name, http.status(), JsonDocuments.of(http.body()));
        }
        Map<String, Object> document = new TreeMap<>(Map.of("", RequestKinds.of(reply.text())));
        document.put("value", Carrier.withoutEffect(() -> ObjectDocument.of(value)));
        return Fact.ofDocument(new FactSource(FactSource.SourceKind.READ, name), document);
    }

    @Override
    public List<Fact> keptFacts() {
        return data.sources().stream().flatMap(source -> source.facts(payloads).stream()).toList();
    }

    /** Leaves out the actors behind an HTTP service, whose caches and counters are not its users' concern. */
    @Override
    public List<Fact> actorFacts() {
        if (client.isPresent()) {
            return List.of();
        }
        return data.actorStates().stream().flatMap(actor -> Fact
                .ofDocument(new FactSource(FactSource.SourceKind.STATE, actor.getKey()), actor.getValue()).stream())
                .toList();
    }

    @Override
    public Observation withoutUniqueValues(Observation outcome) {
        Set<String> values = client.map(FileClient::uniqueValues).orElse(Set.of());
        if (values.isEmpty()) {
            return outcome;
        }
        // The longest value comes first, because it may contain a shorter one. A match within a number is chance.
        Pattern anyValue = Pattern.compile(values.stream().sorted(Comparator.comparingInt(String::length).reversed())
                .map(value -> "(?<!\\d)" + Pattern.quote(value) + "(?!\\d)").collect(Collectors.joining("|")));
        return outcome.map(fact -> fact.mapValues((field, value) -> anyValue.matcher(value).replaceAll(UNIQUE)));
    }

    @Override
    public Optional<BooleanSupplier> checkpoint() {
        List<Optional<BooleanSupplier>> saved = data.sources().stream().map(OutcomeSource::checkpoint).toList();
        if (client.isEmpty() || saved.contains(Optional.empty())) {
            return Optional.empty();
        }
        Runnable variables = client.get().checkpoint();
        return Optional.of(() -> {
            variables.run();
            return saved.stream().allMatch(restore -> restore.orElseThrow().getAsBoolean());
        });
    }

    @Override
    public void advanceSequences() {
        data.sources().forEach(OutcomeSource::advanceSequences);
    }
}
