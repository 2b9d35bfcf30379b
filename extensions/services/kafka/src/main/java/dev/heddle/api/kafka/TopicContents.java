package dev.heddle.api.kafka;

import dev.heddle.extensions.trials.data.OutcomeSource;
import dev.heddle.extensions.trials.data.StoredPayloads;
import dev.heddle.extensions.trials.data.TextDocuments;
import dev.heddle.extensions.trials.outcome.Fact;
import dev.heddle.extensions.trials.outcome.FactSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** The committed records of all topics, as the outcome of requests. They count as calls to a partner. */
record TopicContents(KafkaBrokers brokers) implements OutcomeSource {

    @Override
    public List<Fact> facts(StoredPayloads payloads) {
        return brokers.topics().stream().flatMap(topic -> brokers.records(topic, false).stream()
                .flatMap(record -> factsOf(topic, record).stream())).toList();
    }

    private static List<Fact> factsOf(String topic, KafkaRecord record) {
        Map<String, Object> document = new TreeMap<>();
        document.put("key", record.key());
        document.put("value", record.value() == null ? null : TextDocuments.of(record.value()));
        return Fact.ofDocument(new FactSource(FactSource.SourceKind.CALL, "produce to " + topic), document);
    }

    /** Records cannot be taken back, and need not be, since only the new ones are compared. */
    @Override
    public Optional<BooleanSupplier> checkpoint() {
        return Optional.of(() -> true);
    }
}
