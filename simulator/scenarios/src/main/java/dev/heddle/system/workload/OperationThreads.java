package dev.heddle.system.workload;

import dev.heddle.api.ClientWorkload;
import dev.heddle.api.Operation;
import dev.heddle.api.OperationType;
import dev.heddle.api.OperationType.Role;
import dev.heddle.api.Result;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Response;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.SimulatedThread;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;

/** The threads that perform a workload's operations in one process. */
public final class OperationThreads {
    private static final Result NOT_HELD = Result.failed("nothing is held");

    private final ClientWorkload.Settings workload;
    private final OperationTypes types;
    private final String node;
    private final Port port;
    /** The releases for each thread that may hold something, by the value of its acquire. */
    private final Map<Integer, BlockingQueue<Request>> holders = new HashMap<>();
    private final Set<Integer> awaitedKeys = new HashSet<>();
    private boolean isConnecting;

    private record Request(Operation operation, Message command) {}

    public OperationThreads(WorkloadCommands commands, String node, Port port) {
        this.node = node;
        this.port = port;
        workload = commands.settings;
        types = commands.texts.types;
    }

    /** Lets a thread in the calling process perform an operation, and reply with its result. */
    public void start(Operation operation, Message command) {
        Request request = new Request(operation, command);
        Role role = types.named(operation.type()).map(OperationType::role).orElse(Role.UPDATE);
        BlockingQueue<Request> holder = role == Role.RELEASE ? holders.get(operation.expected()) : null;
        if (holder != null) {
            holder.add(request);
            return;
        }
        Thread thread = new Thread(() -> {
            switch (role) {
                case ACQUIRE -> hold(request);
                case RELEASE -> reply(request, NOT_HELD);
                default -> reply(request, perform(operation));
            }
        }, operation.value() > 0 ? operation.type() + "-" + operation.value() : operation.type());
        thread.setDaemon(true);
        thread.start();
    }

    /** Performs an acquire, and then its releases until one has a known outcome. A lock may belong to its thread. */
    private void hold(Request acquire) {
        // Waiting acquires would pile up faster than the clients release, and look like a lock that is stuck.
        if (!awaitedKeys.add(acquire.operation.key())) {
            reply(acquire, Result.failed("another acquire is waiting"));
            return;
        }
        Result acquired = perform(acquire.operation);
        awaitedKeys.remove(acquire.operation.key());
        if (acquired.outcome() == Result.Outcome.FAILED) {
            reply(acquire, acquired);
            return;
        }
        BlockingQueue<Request> releases = new LinkedBlockingQueue<>();
        holders.put(acquire.operation.value(), releases);
        reply(acquire, acquired);
        Result released;
        do {
            Request release = next(releases);
            released = perform(release.operation);
            reply(release, released);
        } while (released.outcome() == Result.Outcome.UNKNOWN);
        holders.remove(acquire.operation.value());
        releases.forEach(late -> reply(late, NOT_HELD));
    }

    private static Request next(BlockingQueue<Request> releases) {
        while (true) {
            try {
                return releases.take();
            } catch (InterruptedException ignored) {
                // The library has interrupted an operation that is over. The thread is still needed.
            }
        }
    }

    private void reply(Request request, Result result) {
        port.respond(new Response(SimulatedThread.currentOwner(), request.command.from(), request.command.operation(),
                Carrier.withoutEffect(() -> WorkloadCommands.reply(result))));
    }

    private Result perform(Operation operation) {
        if (workload.clients != null && !isConnecting && !workload.state().containsKey(node)) {
            try {
                isConnecting = true;
                workload.state().put(node, workload.clients.connect().call());
            } catch (Exception thrown) {
                return Result.failed("cannot create the client: " + describe(thrown));
            } finally {
                isConnecting = false;
            }
        }
        Operation.Performer performer = workload.state().get(node);
        if (performer == null) {
            return Result.failed(workload.clients == null ? node + " has not called serve yet" : "not connected yet");
        }
        Result result;
        try {
            result = performer.perform(operation);
        } catch (Exception thrown) {
            return Result.unknown(describe(thrown));
        }
        if (result == null) {
            throw HookError.wrong("the workload", "has returned null for " + operation.type() + "; return a Result");
        }
        return result;
    }

    private static String describe(Exception thrown) {
        if (UncontrolledBehavior.isRefusal(thrown)) {
            throw new IllegalStateException(thrown);
        }
        boolean isWrapper = thrown instanceof ExecutionException || thrown instanceof CompletionException;
        Throwable cause = isWrapper && thrown.getCause() != null ? thrown.getCause() : thrown;
        return cause.getClass().getSimpleName() + (cause.getMessage() == null ? "" : ": " + cause.getMessage());
    }
}
