package dev.heddle.api.kafka;

import dev.heddle.api.Experimental;

/**
 * A client's command to produce a record, with {@code acks=all}. Send it to {@link Kafka#servers}. The answer is the
 * stored {@link KafkaRecord}, or an error.
 *
 * @param key the key, which is written in UTF-8 like the value; null for none
 */
@Experimental
public record Produce(String topic, String key, String value) {}
