package dev.heddle.system.workload;

import dev.heddle.api.ClientWorkload;
import dev.heddle.api.Operation;
import dev.heddle.api.Result;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Response;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.SimulatedThread;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/** The threads that perform a workload's operations in one process. */
public final class OperationThreads {
    private final ClientWorkload.Settings workload;
    private final String node;
    private final Port port;
    private boolean isConnecting;

    public OperationThreads(ClientWorkload.Settings workload, String node, Port port) {
        this.workload = workload;
        this.node = node;
        this.port = port;
    }

    /** Starts a thread in the calling process that performs an operation, and replies with its result. */
    public void start(Operation operation, Message command) {
        Thread thread = new Thread(() -> {
            Result result = perform(operation);
            port.respond(new Response(SimulatedThread.currentOwner(), command.from(), command.operation(),
                    Carrier.withoutEffect(() -> WorkloadCommands.reply(result))));
        }, operation.value() > 0 ? operation.type() + "-" + operation.value() : operation.type());
        thread.setDaemon(true);
        thread.start();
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
