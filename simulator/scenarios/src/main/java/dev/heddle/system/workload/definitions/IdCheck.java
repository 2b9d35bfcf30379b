package dev.heddle.system.workload.definitions;

import dev.heddle.api.Anomaly;
import dev.heddle.api.Invocation;
import dev.heddle.api.WorkloadDefinition.ReplyCheck;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The uniqueness of generated ids. */
final class IdCheck implements ReplyCheck {
    private final Map<Long, Invocation> byId = new HashMap<>();

    @Override
    public Optional<Anomaly> afterReply(Invocation replied) {
        if (!replied.hasSucceeded()) {
            return Optional.empty();
        }
        Invocation earlier = byId.putIfAbsent(Numbers.of(replied, "id"), replied);
        return earlier == null ? Optional.empty() : Anomaly.of("%s and %s have got the same id", earlier, replied);
    }
}
