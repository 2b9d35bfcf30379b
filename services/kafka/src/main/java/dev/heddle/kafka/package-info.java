/** The code that runs on the class path of a broker, and knows Kafka's internals. */
package dev.heddle.kafka;
