package dev.heddle.system.workload.definitions;

import dev.heddle.api.Anomaly;
import dev.heddle.api.Invocation;
import dev.heddle.api.KeyHistory;
import dev.heddle.api.WorkloadDefinition.ReplyCheck;
import java.util.Optional;
import java.util.Set;

/** The guarantee that a read has the values which its session has appended before (Terry et al., PDIS 1994). */
final class OwnWritesCheck implements ReplyCheck {
    private final KeyHistory history;
    private final Origins origins;
    private final ReplyCheck deliveries;

    OwnWritesCheck(KeyHistory history) {
        this.history = history;
        origins = new Origins(history);
        deliveries = DeliveryCheck.atLeastOnce(history);
    }

    @Override
    public Optional<Anomaly> afterReply(Invocation replied) {
        Optional<Anomaly> anomaly = deliveries.afterReply(replied);
        if (anomaly.isPresent() || !replied.isRead() || !replied.hasSucceeded()) {
            return anomaly;
        }
        Set<Integer> seen = Set.copyOf(replied.values());
        return origins.checkRepetitions(replied).or(() -> history.operations().stream()
                .filter(one -> one.isWrite() && one.precedes(replied) && one.sharesSessionWith(replied))
                .filter(append -> !seen.contains(append.operation().value())).findFirst()
                .flatMap(append -> VersionChain.outOfOrder(append, replied)));
    }
}
