package dev.heddle.system.workload.definitions;

import dev.heddle.api.Anomaly;
import dev.heddle.api.Invocation;
import dev.heddle.api.KeyHistory;
import dev.heddle.harness.world.error.HookError;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** The check that a value which comes out of a system has gone in. */
record Origins(KeyHistory history) {
    /** Returns the anomaly if a read has returned a value that no operation can have stored. */
    Optional<Anomaly> checkAll(Invocation read) {
        if (!read.result().numbers().isEmpty()) {
            throw HookError.wrong("the workload", "has returned a long for '" + read.operation().type()
                    + "'; pass its values to Result.ok as int");
        }
        return read.values().stream().flatMap(value -> check(value, read).stream()).findFirst();
    }

    /** Returns the anomaly if an operation has seen a value that no operation can have stored. */
    Optional<Anomaly> check(int value, Invocation observer) {
        Optional<Invocation> writer = history.writerOf(value);
        if (writer.isEmpty()) {
            return Anomaly.of("%s has seen " + value + ", which no client has stored there", observer);
        }
        if (writer.get().hasFailed()) {
            return Anomaly.of("%s has seen the value of %s, which was said to have no effect", observer, writer.get());
        }
        return Optional.empty();
    }

    /** Returns the anomaly if a read has a value twice that was sent once. The values must have passed the check. */
    Optional<Anomaly> checkRepetitions(Invocation read) {
        Set<Integer> seen = new HashSet<>();
        for (int value : read.values()) {
            if (!seen.add(value) && !writerOf(value).isDuplicated()) {
                return Anomaly.of("%s has the value of %s twice", read, writerOf(value));
            }
        }
        return Optional.empty();
    }

    /** Returns the writer of a value that has passed the check. */
    Invocation writerOf(int value) {
        return history.writerOf(value).orElseThrow();
    }
}
