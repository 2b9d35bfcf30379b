package dev.heddle.system.workload.definitions;

import dev.heddle.api.Anomaly;
import dev.heddle.api.Invocation;
import dev.heddle.api.OperationType;
import dev.heddle.api.WorkloadDefinition.ReplyCheck;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The guarantee that each holder of a lock gets a higher token than all earlier ones. */
final class FencingCheck implements ReplyCheck {
    private final NavigableMap<Long, Invocation> byToken = new TreeMap<>();

    @Override
    public Optional<Anomaly> afterReply(Invocation replied) {
        if (replied.role() != OperationType.Role.ACQUIRE || !replied.hasSucceeded()) {
            return Optional.empty();
        }
        long token = Numbers.of(replied, "token");
        Invocation rival = byToken.putIfAbsent(token, replied);
        if (rival != null) {
            return Anomaly.of("%s and %s have got the same token", rival, replied);
        }
        return byToken.tailMap(token, false).values().stream().filter(other -> other.precedes(replied)).findFirst()
                .flatMap(other -> Anomaly.of("%s has got a lower token than %s, which had returned before it began",
                        replied, other));
    }
}
