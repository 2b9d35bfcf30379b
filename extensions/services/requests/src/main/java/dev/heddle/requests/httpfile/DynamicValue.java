package dev.heddle.requests.httpfile;

import dev.heddle.harness.support.random.Rng;
import java.time.Instant;

/** The generator behind a dynamic variable, such as {@code $uuid} or {@code $timestamp}. */
@FunctionalInterface
interface DynamicValue {
    String draw(Rng random, Instant now);
}
