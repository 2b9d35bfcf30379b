package dev.heddle.trial;

import static dev.heddle.api.OperationType.Role.READ;
import static dev.heddle.api.OperationType.Role.WRITE;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.Heddle;
import dev.heddle.api.Anomaly;
import dev.heddle.api.ClientWorkload;
import dev.heddle.api.Fault;
import dev.heddle.api.KeyHistory;
import dev.heddle.api.Operation;
import dev.heddle.api.OperationType;
import dev.heddle.api.Result;
import dev.heddle.api.Scenario;
import dev.heddle.api.WorkloadDefinition;
import dev.heddle.api.fuzz.ScenarioSupplier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Locks, ids, counters, logs and a user's own workload, on servers that are correct while they are alone. */
@Tag("long")
class OpenWorkloadTest {
    /** The example of docs/reference/workloads.md. */
    static final class HighScore implements WorkloadDefinition {
        @Override
        public List<OperationType> types() {
            return List.of(OperationType.of("submit", WRITE, 2), OperationType.of("best", READ, 1));
        }

        @Override
        public ReplyCheck replyCheck(KeyHistory history) {
            return best -> {
                if (!best.isRead() || !best.hasSucceeded()) {
                    return Optional.empty();
                }
                return history.operations().stream()
                        .filter(one -> one.precedes(best) && one.operation().value() > best.values().getFirst())
                        .findFirst().flatMap(submit -> Anomaly.of("%s is below %s", best, submit));
            };
        }
    }

    private static Scenario servers(int count, ClientWorkload workload, Callable<Operation.Performer> start) {
        return Scenario.processes(count, () -> {
            workload.serve(start.call());
            new CountDownLatch(1).await();
        }).workload(workload).tolerates(Fault.PAUSE);
    }

    /** Only the thread that has locked a {@link ReentrantLock} can unlock it. */
    @SuppressWarnings("LockNotBeforeTry") // Another operation unlocks it.
    private static Scenario locks(int count) {
        return servers(count, ClientWorkload.lock(), () -> {
            ReentrantLock lock = new ReentrantLock();
            return operation -> {
                if (operation.type().equals("acquire")) {
                    lock.lock();
                } else {
                    lock.unlock();
                }
                return Result.ok();
            };
        });
    }

    private static Scenario counters(int count, ClientWorkload workload) {
        return servers(count, workload, () -> {
            AtomicLong counter = new AtomicLong();
            return operation -> Result.ok(operation.type().equals("read") ? counter.get() : counter.incrementAndGet());
        });
    }

    private static Scenario logs(int count) {
        return servers(count, ClientWorkload.log(), () -> {
            List<Integer> log = new ArrayList<>();
            return operation -> {
                synchronized (log) {
                    if (operation.type().equals("append")) {
                        log.add(operation.value());
                        return Result.ok(log.size() - 1);
                    }
                    return Result.records(LongStream.range(operation.expected(), log.size()).boxed().toList(),
                            log.stream().skip(operation.expected()).toList());
                }
            };
        });
    }

    private static Scenario scores(int count) {
        return servers(count, ClientWorkload.of("high-score", new HighScore()), () -> {
            AtomicInteger best = new AtomicInteger();
            return operation -> Result.ok(best.accumulateAndGet(operation.value(), Math::max));
        });
    }

    private static void assertOnlyFirstPasses(ScenarioSupplier correct, ScenarioSupplier broken, String property) {
        Heddle.settings().executions(6).fuzz(correct);
        String message =
                assertThrows(AssertionError.class, () -> Heddle.settings().executions(6).fuzz(broken)).getMessage();
        assertTrue(message.contains(property + " violated"), message);
    }

    @Test
    void aLockIsReleasedByItsOwnThread() {
        assertOnlyFirstPasses(() -> locks(1), () -> locks(2), "mutual-exclusion");
    }

    @Test
    void idsAreUnique() {
        assertOnlyFirstPasses(() -> counters(1, ClientWorkload.uniqueIds()),
                () -> counters(2, ClientWorkload.uniqueIds()), "unique-ids");
    }

    @Test
    void aCounterMissesNoIncrement() {
        assertOnlyFirstPasses(() -> counters(1, ClientWorkload.counter()), () -> counters(2, ClientWorkload.counter()),
                "linearizability");
    }

    @Test
    void aLogHasOneRecordAtEachOffset() {
        assertOnlyFirstPasses(() -> logs(1), () -> logs(2), "log-offsets");
    }

    @Test
    void aUserWritesAWorkloadInOneClass() {
        assertOnlyFirstPasses(() -> scores(1), () -> scores(2), "high-score");
    }
}
