package dev.heddle.system.workload;

import java.util.Optional;

/** The safety check of one list, register, set or queue in one execution. */
interface KeyCheck {
    /** Checks the history after the reply to one of its operations. All earlier replies have passed. */
    Optional<Anomaly> afterReply(Invocation replied);
}
