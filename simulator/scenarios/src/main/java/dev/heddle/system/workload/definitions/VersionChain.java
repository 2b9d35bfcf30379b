package dev.heddle.system.workload.definitions;

import dev.heddle.api.Anomaly;
import dev.heddle.api.Invocation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Consecutive versions of a list or a register, in the only order that the results allow, with their reads. */
final class VersionChain {
    /** @param write empty for the initial version, or to leave the write out */
    private record Version(Optional<Invocation> write, List<Invocation> reads) {}

    private final List<Version> versions = new ArrayList<>();

    /** Adds the next version. */
    void add(Optional<Invocation> write, List<Invocation> reads) {
        versions.add(new Version(write, reads));
    }

    Stream<Invocation> operations() {
        return versions.stream().flatMap(version -> Stream.concat(version.write.stream(), version.reads.stream()));
    }

    Optional<Invocation> lastToBegin() {
        return operations().max(Comparator.comparingInt(Invocation::beganAt));
    }

    Optional<Invocation> firstToSucceed() {
        return operations().min(Comparator.comparingInt(Invocation::succeededAt));
    }

    /** Returns the anomaly if an operation had succeeded before one began that the chain puts earlier. */
    Optional<Anomaly> checkRealTime() {
        // Of the operations so far, the one that began last is the hardest to precede.
        Optional<Invocation> latest = Optional.empty();
        for (Version version : versions) {
            // The reads of one version may be in any order among themselves.
            for (List<Invocation> group : List.of(version.write.stream().toList(), version.reads)) {
                for (Invocation one : group) {
                    if (latest.filter(one::precedes).isPresent()) {
                        return outOfOrder(one, latest.get());
                    }
                }
                latest = Stream.concat(latest.stream(), group.stream())
                        .max(Comparator.comparingInt(Invocation::beganAt));
            }
        }
        return Optional.empty();
    }

    /** Describes an operation that had succeeded before another began, although the results put it later. */
    static Optional<Anomaly> outOfOrder(Invocation first, Invocation second) {
        if (second.isRead() && first.isWrite()) {
            return Anomaly.of("%s misses %s, which was acknowledged before the read began", second, first);
        }
        if (second.isRead()) {
            return Anomaly.of("%s returns an older state than %s, which had returned before it began", second, first);
        }
        return Anomaly.of("%s had returned before %s began, but takes effect after it", first, second);
    }
}
