package dev.heddle.system.workload.definitions;

import dev.heddle.api.Anomaly;
import dev.heddle.api.Invocation;
import dev.heddle.api.KeyHistory;
import dev.heddle.api.WorkloadDefinition.ReplyCheck;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The safety of one set or queue: each value that comes out has gone in, and perhaps comes out only once. */
final class DeliveryCheck implements ReplyCheck {
    private final Origins origins;
    private final boolean isExactlyOnce;
    private final Map<Integer, Invocation> firstReaders = new HashMap<>();

    private DeliveryCheck(KeyHistory history, boolean isExactlyOnce) {
        origins = new Origins(history);
        this.isExactlyOnce = isExactlyOnce;
    }

    static ReplyCheck atLeastOnce(KeyHistory history) {
        return new DeliveryCheck(history, false);
    }

    static ReplyCheck exactlyOnce(KeyHistory history) {
        return new DeliveryCheck(history, true);
    }

    @Override
    public Optional<Anomaly> afterReply(Invocation replied) {
        if (replied.isWrite()) {
            int value = replied.operation().value();
            return Optional.ofNullable(firstReaders.get(value)).flatMap(reader -> origins.check(value, reader));
        }
        return replied.hasSucceeded() ? origins.checkAll(replied).or(() -> addRead(replied)) : Optional.empty();
    }

    private Optional<Anomaly> addRead(Invocation read) {
        for (int value : read.values()) {
            Invocation earlier = firstReaders.putIfAbsent(value, read);
            Invocation writer = origins.writerOf(value);
            if (isExactlyOnce && earlier != null && !writer.isDuplicated()) {
                return Anomaly.of("%s and %s have both got the value of %s", earlier, read, writer);
            }
        }
        return Optional.empty();
    }
}
