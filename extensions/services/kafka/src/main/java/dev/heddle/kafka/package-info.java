/** The code that runs on the broker's classpath and depends on Kafka's internals. */
package dev.heddle.kafka;
