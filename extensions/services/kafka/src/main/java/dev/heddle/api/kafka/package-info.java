/** Real Kafka brokers in a scenario. This package needs none of Kafka's classes. */
package dev.heddle.api.kafka;
