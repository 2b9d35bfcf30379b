package dev.heddle.extensions.trials.list;

import dev.heddle.api.HttpReply;
import dev.heddle.extensions.trials.data.OutcomeSource;
import dev.heddle.extensions.trials.data.StoredPayloads;
import dev.heddle.extensions.trials.data.TextDocuments;
import dev.heddle.extensions.trials.outcome.Fact;
import dev.heddle.extensions.trials.outcome.FactSource;
import dev.heddle.extensions.trials.outcome.FieldPath;
import dev.heddle.extensions.trials.outcome.Observation;
import dev.heddle.extensions.trials.outcome.ReadFacts;
import dev.heddle.extensions.trials.play.ListSession;
import dev.heddle.harness.invariant.Leniency;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.support.text.ObjectDocument;
import dev.heddle.harness.support.text.RequestKinds;
import dev.heddle.harness.world.delivery.ClientRequest;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.system.command.KeptReply;
import dev.heddle.system.journal.StoredObject;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The client of a scenario's list of requests in one execution, with the data that these requests change. */
public final class ScenarioListSession implements ListSession {
    private final Optional<FileClient> client;
    private final SystemData data;
    private final StoredPayloads payloads;
    private final Instant start;
    private final Set<String> ignoredSoFar = new TreeSet<>();

    /** The parts of a system under test that hold data. */
    public interface SystemData {
        List<OutcomeSource> sources();

        /** Returns the states of the application's actors, by a name that all equal actors share. */
        List<Map.Entry<FactSource, Object>> actorStates();

        /** Returns the names of the fields that are no part of an outcome; see {@link FieldPath#hasName}. */
        List<String> ignoredNames();

        /** Deserializes an object with the classes of a running process, if one can. */
        Optional<Object> deserialize(StoredObject.Serialized stored);
    }

    /** @param start the wall-clock time at which the execution begins */
    public ScenarioListSession(Optional<ListedFile> file, SystemData data, Instant start) {
        client = file.map(listed -> new FileClient(listed, start));
        this.data = data;
        this.start = start;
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
    public List<String> bodies() {
        return client.map(FileClient::bodies).orElse(List.of());
    }

    @Override
    public Instant beginning() {
        return start;
    }

    @Override
    public List<Fact> factsOf(FactSource request, Reply reply) {
        Object value = KeptReply.originalIn(reply);
        if (value instanceof HttpReply http) {
            List<Fact> facts = ReadFacts.ofHttp(request, http.status(), TextDocuments.ofBody(http.body()));
            return withoutIgnored(facts.stream().map(markingUniqueValues()));
        }
        Map<String, Object> document = new TreeMap<>(Map.of(ReadFacts.KIND, RequestKinds.of(reply.text())));
        document.put("value", Carrier.withoutEffect(() -> ObjectDocument.of(value)));
        return withoutIgnored(Fact.ofDocument(request, document).stream());
    }

    @Override
    public List<Fact> keptFacts() {
        return withoutIgnored(data.sources().stream().flatMap(source -> source.facts(payloads).stream()));
    }

    @Override
    public List<String> stubCalls(ClientRequest request) {
        return data.sources().stream().flatMap(source -> source.stubCalls(request).stream()).toList();
    }

    /** Leaves out the actors behind an HTTP service, whose caches and counters are not its users' concern. */
    @Override
    public List<Fact> actorFacts() {
        if (client.isPresent()) {
            return List.of();
        }
        return withoutIgnored(
                data.actorStates().stream()
                        .flatMap(actor -> Fact.ofDocument(actor.getKey(), actor.getValue()).stream()));
    }

    private List<Fact> withoutIgnored(Stream<Fact> facts) {
        if (data.ignoredNames().isEmpty()) {
            return facts.toList();
        }
        List<Fact> all = facts.toList();
        all.stream().flatMap(fact -> fact.fields().keySet().stream().map(field -> new FieldPath(fact.source(), field)))
                .filter(this::isIgnored).map(FieldPath::words).forEach(ignoredSoFar::add);
        return all.stream().map(fact -> fact.without(this::isIgnored)).filter(fact -> !fact.fields().isEmpty())
                .toList();
    }

    private boolean isIgnored(FieldPath path) {
        return data.ignoredNames().stream().anyMatch(path::hasName);
    }

    @Override
    public List<Leniency> leniencies() {
        return Stream.concat(ignoredSoFar.stream().map(Leniency.Rule.IGNORED_FIELD::of),
                data.sources().stream().flatMap(source -> source.leniencies().stream())).toList();
    }

    @Override
    public Observation withMarkedUniqueValues(Observation outcome) {
        return outcome.map(markingUniqueValues());
    }

    private UnaryOperator<Fact> markingUniqueValues() {
        List<String> values = List.copyOf(client.map(FileClient::uniqueValues).orElse(Set.of()));
        if (values.isEmpty()) {
            return UnaryOperator.identity();
        }
        // The longest value comes first, because it may contain a shorter one. A match within a number is chance, and
        // so is one within an earlier mark.
        Pattern anyValue = Pattern.compile(values.stream().sorted(Comparator.comparingInt(String::length).reversed())
                .map(value -> "(?<!\\d|<unique )" + Pattern.quote(value) + "(?!\\d)").collect(Collectors.joining("|")));
        return fact -> fact.mapValues(value -> anyValue.matcher(value)
                .replaceAll(match -> Observation.markOfUniqueValue(values.indexOf(match.group()))));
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
