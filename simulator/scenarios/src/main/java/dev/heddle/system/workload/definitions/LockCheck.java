package dev.heddle.system.workload.definitions;

import dev.heddle.api.Anomaly;
import dev.heddle.api.Invocation;
import dev.heddle.api.KeyHistory;
import dev.heddle.api.OperationType.Role;
import dev.heddle.api.WorkloadDefinition.ReplyCheck;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The mutual exclusion of a lock or a semaphore, and the order of its tokens if it has any. A client holds a permit
 * from the success of its acquire until it first tries to release it, or until its process ends.
 */
final class LockCheck implements ReplyCheck {
    private final KeyHistory history;
    private final int permits;
    private final boolean hasOwners;
    private final FencingCheck tokens = new FencingCheck();

    private LockCheck(KeyHistory history, int permits, boolean hasOwners) {
        this.history = history;
        this.permits = permits;
        this.hasOwners = hasOwners;
    }

    static ReplyCheck ofLock(KeyHistory history) {
        return new LockCheck(history, 1, true);
    }

    static ReplyCheck ofSemaphore(KeyHistory history, int permits) {
        return new LockCheck(history, permits, false);
    }

    @Override
    public Optional<Anomaly> afterReply(Invocation replied) {
        if (replied.role() != Role.ACQUIRE || !replied.hasSucceeded()) {
            return Optional.empty();
        }
        return checkHolders().or(() -> Numbers.hasOne(replied) ? tokens.afterReply(replied) : Optional.empty());
    }

    private Optional<Anomaly> checkHolders() {
        Set<Integer> released = history.operations().stream().filter(one -> one.role() == Role.RELEASE)
                .map(release -> release.operation().expected()).collect(Collectors.toSet());
        List<Invocation> holders = history.operations().stream()
                .filter(one -> one.role() == Role.ACQUIRE && one.hasSucceeded())
                .filter(acquire -> !released.contains(acquire.operation().value()) && acquire.isProcessRunning())
                .sorted(Comparator.comparingInt(Invocation::succeededAt).reversed()).toList();
        if (holders.size() <= permits + (hasOwners ? 0 : surplusReleases())) {
            return Optional.empty();
        }
        String earlier = String.join(" and ", Collections.nCopies(holders.size() - 1, "%s"));
        return Optional.of(new Anomaly(
                "%s has succeeded while " + earlier + " still held " + (hasOwners ? "the lock" : "all permits"),
                holders));
    }

    /** Returns the number of permits that repeated releases, or those of an unknown acquire, may have created. */
    private long surplusReleases() {
        List<Invocation> releases = history.operations().stream().filter(one -> one.role() == Role.RELEASE)
                .filter(release -> release.operation().expected() > 0 && !release.hasFailed()).toList();
        long held = releases.stream().map(release -> release.operation().expected()).distinct()
                .filter(value -> history.writerOf(value).filter(Invocation::hasSucceeded).isPresent()).count();
        return releases.size() - held + releases.stream().filter(Invocation::isDuplicated).count();
    }
}
