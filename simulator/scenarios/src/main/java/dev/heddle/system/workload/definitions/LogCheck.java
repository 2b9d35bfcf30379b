package dev.heddle.system.workload.definitions;

import dev.heddle.api.Anomaly;
import dev.heddle.api.Invocation;
import dev.heddle.api.KeyHistory;
import dev.heddle.api.WorkloadDefinition.ReplyCheck;
import dev.heddle.harness.world.error.HookError;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The safety of a log with offsets, which may have gaps. All clients agree on the offset of each value, later appends
 * get higher offsets, and a consumer skips no record. A poll may lag behind the appends.
 */
final class LogCheck implements ReplyCheck {
    private static final String OFFSET = "offset";
    private static final long OFFSET_LIMIT = 999_999_999;

    private final Origins origins;
    private final NavigableMap<Long, Sighting> byOffset = new TreeMap<>();
    private final Map<Integer, Sighting> byValue = new HashMap<>();
    /** The polls that have returned records. */
    private final List<Invocation> polls = new ArrayList<>();

    /** A record, with the first operation that has shown it. */
    private record Sighting(long offset, int value, Invocation by) {}

    LogCheck(KeyHistory history) {
        origins = new Origins(history);
    }

    /** Returns the offset of a node's next poll. It starts over at the end, to see whether records have changed. */
    static int positionOf(KeyHistory history, String node) {
        List<Long> offsets = history.operations().reversed().stream()
                .filter(one -> one.isRead() && one.hasSucceeded() && one.node().equals(node)).findFirst()
                .map(poll -> poll.result().numbers()).orElse(List.of());
        if (!offsets.isEmpty() && (offsets.getLast() < 0 || offsets.getLast() >= OFFSET_LIMIT)) {
            throw HookError.wrong("the workload", "has polled offset " + offsets.getLast()
                    + ", which is not between 0 and " + OFFSET_LIMIT + "; subtract the first offset of the log");
        }
        return offsets.isEmpty() ? 0 : Math.toIntExact(offsets.getLast() + 1);
    }

    @Override
    public Optional<Anomaly> afterReply(Invocation replied) {
        if (replied.hasSucceeded()) {
            return replied.isRead() ? addPoll(replied) : addAppend(replied);
        }
        Sighting seen = byValue.get(replied.operation().value());
        return seen == null ? Optional.empty() : origins.check(seen.value, seen.by);
    }

    private Optional<Anomaly> addAppend(Invocation append) {
        long offset = Numbers.of(append, OFFSET);
        return add(new Sighting(offset, append.operation().value(), append)).or(() -> checkOrder(offset, append));
    }

    private Optional<Anomaly> addPoll(Invocation poll) {
        List<Long> offsets = poll.result().numbers();
        if (offsets.size() != poll.values().size()) {
            throw HookError.wrong("the workload", "has a poll without offsets; return Result.records(offsets, values)");
        }
        long lowest = poll.operation().expected();
        for (int i = 0; i < offsets.size(); i++) {
            if (offsets.get(i) < lowest) {
                return Anomaly.of("%s goes back to offset " + offsets.get(i), poll);
            }
            Sighting record = new Sighting(offsets.get(i), poll.values().get(i), poll);
            Optional<Anomaly> anomaly = origins.check(record.value, poll).or(() -> add(record))
                    .or(() -> checkOrder(record.offset, origins.writerOf(record.value)));
            if (anomaly.isPresent()) {
                return anomaly;
            }
            lowest = record.offset + 1;
        }
        if (offsets.isEmpty()) {
            return Optional.empty();
        }
        polls.add(poll);
        return byOffset.subMap((long) poll.operation().expected(), lowest).values().stream()
                .flatMap(record -> checkSkip(poll, record).stream()).findFirst();
    }

    private Optional<Anomaly> add(Sighting record) {
        Sighting atOffset = byOffset.putIfAbsent(record.offset, record);
        if (atOffset != null) {
            return atOffset.value == record.value
                    ? Optional.empty()
                    : Anomaly.of("%s has " + record.value + " at offset " + record.offset + ", where %s had "
                            + atOffset.value, record.by, atOffset.by);
        }
        Sighting ofValue = byValue.putIfAbsent(record.value, record);
        Invocation writer = origins.writerOf(record.value);
        if (ofValue != null && !writer.isDuplicated()) {
            return Anomaly.of("the value of %s is in the log twice, at offsets " + ofValue.offset + " and "
                    + record.offset, writer, ofValue.by, record.by);
        }
        return polls.stream().flatMap(poll -> checkSkip(poll, record).stream()).findFirst();
    }

    /** Checks that a record is not before one that some client had seen when its append began. */
    private Optional<Anomaly> checkOrder(long offset, Invocation writer) {
        return byOffset.tailMap(offset, false).values().stream().filter(other -> other.by.precedes(writer)).findFirst()
                .flatMap(other -> Anomaly.of("the value of %s is at offset " + offset + ", although %s had returned"
                        + " offset " + other.offset + " before it began", writer, other.by));
    }

    private static Optional<Anomaly> checkSkip(Invocation poll, Sighting record) {
        List<Long> offsets = poll.result().numbers();
        boolean isPassed = record.offset >= poll.operation().expected() && record.offset < offsets.getLast();
        if (!isPassed || Collections.binarySearch(offsets, record.offset) >= 0) {
            return Optional.empty();
        }
        return Anomaly.of("%s skips offset " + record.offset + ", where %s had " + record.value, poll, record.by);
    }
}
