package dev.heddle.system.workload.definitions;

import static dev.heddle.api.OperationType.Role.ACQUIRE;
import static dev.heddle.api.OperationType.Role.READ;
import static dev.heddle.api.OperationType.Role.RELEASE;
import static dev.heddle.api.OperationType.Role.UPDATE;
import static dev.heddle.api.OperationType.Role.WRITE;

import dev.heddle.api.ClientWorkload;
import dev.heddle.api.KeyHistory;
import dev.heddle.api.OperationType;
import dev.heddle.api.WorkloadDefinition;
import dev.heddle.api.WorkloadDefinition.FinalCheck;
import dev.heddle.api.WorkloadDefinition.ReplyCheck;
import dev.heddle.invariants.linearizability.Linearizability;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The operations and the checks of each ready-made workload. */
public final class Definitions {
    private static final double READS = 0.35;
    private static final double WRITES = 1 - READS;

    private static final OperationType PLAIN_READ = OperationType.of(SetConverges.READ, READ, READS);
    private static final List<OperationType> OF_LIST = List.of(PLAIN_READ, OperationType.of("append", WRITE, WRITES));
    private static final List<OperationType> OF_SET = List.of(PLAIN_READ, OperationType.of("add", WRITE, WRITES));
    private static final List<OperationType> OF_REGISTER = List.of(PLAIN_READ,
            OperationType.of(RegisterCheck.COMPARE_AND_SET, WRITE, WRITES / 2)
                    .expecting((history, _) -> RegisterCheck.lastSeen(history)),
            OperationType.of("write", WRITE, WRITES / 2));
    private static final List<OperationType> OF_QUEUE = List.of(OperationType.of(QueueDrains.DEQUEUE, READ, READS),
            OperationType.of(QueueDrains.ENQUEUE, WRITE, WRITES));
    private static final List<OperationType> OF_COUNTER =
            List.of(PLAIN_READ, OperationType.of("increment", UPDATE, WRITES));
    private static final List<OperationType> OF_LOG =
            List.of(OperationType.of(LogIsConsumed.POLL, READ, READS).expecting(LogCheck::positionOf),
                    OperationType.of("append", WRITE, WRITES));
    private static final List<OperationType> OF_IDS = List.of(OperationType.of("next-id", UPDATE, 1));
    /** Most nodes hold nothing, so most releases have nothing to do. */
    private static final List<OperationType> OF_LOCK =
            List.of(OperationType.of("release", RELEASE, 2), OperationType.of("acquire", ACQUIRE, 1));

    private record Parts(List<OperationType> types, Function<KeyHistory, ReplyCheck> safety,
            Optional<Function<List<String>, FinalCheck>> liveness) implements WorkloadDefinition {
        @Override
        public ReplyCheck replyCheck(KeyHistory history) {
            return safety.apply(history);
        }

        @Override
        public Optional<FinalCheck> finalCheck(List<String> nodes) {
            return liveness.map(check -> check.apply(nodes));
        }
    }

    private Definitions() {}

    /**
     * Returns the definition of any workload, with the id of its property.
     *
     * @param nodes all nodes that perform operations. One that may have been removed may still have data.
     */
    public static ClientWorkload.Defined of(ClientWorkload.Data data, List<String> nodes) {
        return switch (data) {
            case ClientWorkload.Defined defined -> defined;
            case ClientWorkload.Permits(int count) ->
                safety("mutual-exclusion", OF_LOCK, history -> LockCheck.ofSemaphore(history, count));
            case ClientWorkload.Model model -> of(model, nodes);
        };
    }

    private static ClientWorkload.Defined of(ClientWorkload.Model model, List<String> nodes) {
        return switch (model) {
            case LIST -> safety(Linearizability.ID, OF_LIST, ListCheck::inRealTime);
            case SEQUENTIAL_LIST ->
                both("sequential-consistency", OF_LIST, ListCheck::inSessions, SetConverges::ofList);
            case READ_YOUR_WRITES_LIST -> both("read-your-writes", OF_LIST, OwnWritesCheck::new, SetConverges::ofList);
            case REGISTER -> safety(Linearizability.ID, OF_REGISTER, RegisterCheck::new);
            case SET -> both("set-converges", OF_SET, DeliveryCheck::atLeastOnce, SetConverges::ofSet);
            case AT_LEAST_ONCE_QUEUE ->
                both("queue-delivers", OF_QUEUE, DeliveryCheck::atLeastOnce, _ -> new QueueDrains(nodes));
            case EXACTLY_ONCE_QUEUE ->
                both("queue-delivers", OF_QUEUE, DeliveryCheck::exactlyOnce, _ -> new QueueDrains(nodes));
            case LOCK -> safety("mutual-exclusion", OF_LOCK, LockCheck::ofLock);
            case LEASED_LOCK -> safety("fencing", OF_LOCK, _ -> new FencingCheck());
            case UNIQUE_IDS -> safety("unique-ids", OF_IDS, _ -> new IdCheck());
            case COUNTER -> safety(Linearizability.ID, OF_COUNTER, CounterCheck::new);
            case LOG -> both("log-offsets", OF_LOG, LogCheck::new, _ -> new LogIsConsumed(nodes));
        };
    }

    private static ClientWorkload.Defined safety(
            String property, List<OperationType> types, Function<KeyHistory, ReplyCheck> check) {
        return new ClientWorkload.Defined(property, new Parts(types, check, Optional.empty()));
    }

    private static ClientWorkload.Defined both(String property, List<OperationType> types,
            Function<KeyHistory, ReplyCheck> safety, Function<List<String>, FinalCheck> liveness) {
        return new ClientWorkload.Defined(property, new Parts(types, safety, Optional.of(liveness)));
    }
}
