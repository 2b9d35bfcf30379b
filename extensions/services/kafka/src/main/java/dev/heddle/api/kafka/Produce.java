package dev.heddle.api.kafka;

import dev.heddle.api.Experimental;
import java.util.Map;
import java.util.TreeMap;

/**
 * A client's command to produce a record, with {@code acks=all}. Send it to {@link Kafka#servers}. The reply is the
 * stored {@link KafkaRecord}, or an error.
 *
 * @param key the key, which is {@linkplain KafkaRecord#text text or bytes} like the value; null for none
 */
@Experimental
public record Produce(String topic, String key, String value) {
    /** Returns the command for a key and a value that are not text, such as Avro or Protocol Buffers. */
    public static Produce ofBytes(String topic, byte[] key, byte[] value) {
        return new Produce(topic, KafkaRecord.text(key), KafkaRecord.text(value));
    }

    /** Returns a new command with a header, whose value is {@linkplain KafkaRecord#text text or bytes}. */
    public WithHeaders withHeader(String name, String text) {
        return new WithHeaders(this, Map.of()).withHeader(name, text);
    }

    /** The command to produce a record that has headers. */
    @Experimental
    public record WithHeaders(Produce produce, Map<String, String> headers) {
        /** Returns the command with one more header. */
        public WithHeaders withHeader(String name, String text) {
            Map<String, String> all = new TreeMap<>(headers);
            all.put(name, text);
            return new WithHeaders(produce, all);
        }
    }
}
