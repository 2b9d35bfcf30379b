/** The code that runs on the classpath of a broker, and knows Kafka's internals. */
package dev.heddle.kafka;
