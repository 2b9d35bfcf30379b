package dev.heddle.system.workload;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The safety of one set or queue: each value that comes out has gone in, and perhaps comes out only once. */
final class DeliveryCheck implements KeyCheck {
    private final WorkloadHistory history;
    private final boolean isExactlyOnce;
    private final Map<Integer, Invocation> firstReaders = new HashMap<>();

    DeliveryCheck(WorkloadHistory history, boolean isExactlyOnce) {
        this.history = history;
        this.isExactlyOnce = isExactlyOnce;
    }

    @Override
    public Optional<Anomaly> afterReply(Invocation replied) {
        if (replied.isWrite()) {
            int value = replied.operation.value();
            return Optional.ofNullable(firstReaders.get(value)).flatMap(reader -> history.checkOrigin(value, reader));
        }
        return replied.hasSucceeded() ? history.checkOrigins(replied).or(() -> addRead(replied)) : Optional.empty();
    }

    private Optional<Anomaly> addRead(Invocation read) {
        for (int value : read.values()) {
            Invocation earlier = firstReaders.putIfAbsent(value, read);
            Invocation writer = history.writerOf(value, read.operation.key()).orElseThrow();
            if (isExactlyOnce && earlier != null && !writer.isDuplicated) {
                return Anomaly.of("%s and %s have both got the value of %s", earlier, read, writer);
            }
        }
        return Optional.empty();
    }
}
