package dev.heddle.extensions.trials.data;

import dev.heddle.extensions.trials.outcome.Fact;
import dev.heddle.extensions.trials.outcome.FactSource;
import dev.heddle.harness.support.library.ApplicationCode;
import dev.heddle.harness.support.text.ObjectDocument;
import dev.heddle.harness.world.host.AppVersion;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.system.journal.StoredObject;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The reader of stored events, snapshots and states. They are compared as objects, because their bytes mix the data
 * with times and ids, which could then not be masked.
 */
public final class StoredPayloads {
    /** The prefixes of the columns in which the JDBC and R2DBC plugins keep a payload, its serializer and manifest. */
    private static final List<String> PREFIXES = List.of("event", "snapshot", "state");

    private static final String HEX_PREFIX = "\\x";

    private final Function<StoredObject.Serialized, Optional<Object>> deserializer;
    private final Map<PayloadKey, Payload> known = new HashMap<>();

    /** A serialized object in a form that is compared by value. */
    private record PayloadKey(int serializer, String manifest, String hex) {}

    /** @param type the simple name of the object's class */
    private record Payload(String type, Object document) {
        static Payload of(Object object) {
            return new Payload(ApplicationCode.simpleName(object.getClass().getName().replaceFirst("\\$$", "")),
                    Carrier.withoutEffect(() -> ObjectDocument.of(object)));
        }
    }

    /** @param deserializer returns empty if no running process can read the bytes */
    public StoredPayloads(Function<StoredObject.Serialized, Optional<Object>> deserializer) {
        this.deserializer = deserializer;
    }

    /** Returns the facts of an object in the simulated journal. */
    public List<Fact> ofStored(String persistenceId, StoredObject stored) {
        Payload payload = stored instanceof StoredObject.Serialized bytes
                ? read(bytes).orElseGet(() -> new Payload("event", HexFormat.of().formatHex(bytes.bytes())))
                : Payload.of(((StoredObject.Unserialized) stored).object());
        return factsOf(payload, Map.of("persistence_id", persistenceId), Set.of());
    }

    /**
     * Returns the facts of a row, which may be that of a journal.
     *
     * @param generated the columns whose values the database assigns
     */
    public List<Fact> ofRow(String table, Map<?, ?> columns, Set<String> generated) {
        Optional<Payload> payload =
                PREFIXES.stream().flatMap(prefix -> payloadIn(columns, prefix).stream()).findFirst();
        if (payload.isEmpty()) {
            return Fact.ofDocument(new FactSource(FactSource.SourceKind.ROW, table), columns, generated);
        }
        // The sequence numbers are left out, so that the events of two requests may alternate.
        Map<String, Object> kept = new TreeMap<>();
        Stream.concat(Stream.of("persistence_id"), generated.stream()).filter(columns::containsKey)
                .forEach(column -> kept.put(column, columns.get(column)));
        return factsOf(payload.get(), kept, generated);
    }

    private Optional<Payload> payloadIn(Map<?, ?> columns, String prefix) {
        if (!(serializerColumn(columns, prefix, "id") instanceof Number id)) {
            return Optional.empty();
        }
        if (!(columns.get(prefix + "_payload") instanceof String hex) || !hex.startsWith(HEX_PREFIX)) {
            return Optional.empty();
        }
        String manifest = Objects.toString(serializerColumn(columns, prefix, "manifest"), "");
        byte[] bytes = HexFormat.of().parseHex(hex.substring(HEX_PREFIX.length()));
        return read(new StoredObject.Serialized(id.intValue(), manifest, bytes, AppVersion.ONLY));
    }

    /** Returns the value of a column such as {@code event_ser_id}, which has two spellings, or null. */
    private static Object serializerColumn(Map<?, ?> columns, String prefix, String name) {
        Object abbreviated = columns.get(prefix + "_ser_" + name);
        return abbreviated != null ? abbreviated : columns.get(prefix + "_serial_" + name);
    }

    private Optional<Payload> read(StoredObject.Serialized stored) {
        PayloadKey key =
                new PayloadKey(stored.serializer(), stored.manifest(), HexFormat.of().formatHex(stored.bytes()));
        if (!known.containsKey(key)) {
            deserializer.apply(stored).ifPresent(object -> known.put(key, Payload.of(object)));
        }
        return Optional.ofNullable(known.get(key));
    }

    private static List<Fact> factsOf(Payload payload, Map<String, ?> header, Set<String> generated) {
        Map<String, Object> document = new TreeMap<>(header);
        if (payload.document instanceof Map<?, ?> fields) {
            fields.forEach((name, value) -> document.put(String.valueOf(name), value));
        } else {
            document.put("value", payload.document);
        }
        return Fact.ofDocument(new FactSource(FactSource.SourceKind.EVENT, payload.type), document, generated);
    }
}
