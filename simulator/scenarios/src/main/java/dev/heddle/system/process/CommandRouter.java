package dev.heddle.system.process;

import dev.heddle.api.HttpReply;
import dev.heddle.api.Operation;
import dev.heddle.api.ProcessSpec;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Response;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.jvm.net.TcpNetwork;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.system.client.EntryPoints;
import dev.heddle.system.client.Sessions;
import dev.heddle.system.definition.Definition;
import dev.heddle.system.process.ArrivedCommand.DeliveryTime;
import dev.heddle.system.scenario.ListClient;
import dev.heddle.system.workload.OperationThreads;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A process's entry point for client commands. A request goes to the HTTP server, and any other command to an
 * actor. A command waits until the application can accept it.
 */
final class CommandRouter {
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The time after which a receiver that does not exist counts as a mistake in the scenario. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final ProcessHost host;
    private final SimulatedProcess process;
    private final Definition scenario;
    private final ProcessSpec.Settings.Companion companion;
    private final Sessions sessions;
    private final EntryPoints entryPoints;
    private final Port port;
    /** The performer of the workload's operations, unless they are messages to actors. */
    private final Optional<OperationThreads> operations;
    private final List<ArrivedCommand> waiting = new ArrayList<>();
    private boolean open;

    CommandRouter(ProcessHost host, Definition scenario, Sessions sessions, EntryPoints entryPoints) {
        this.entryPoints = entryPoints;
        this.sessions = sessions;
        this.host = host;
        this.scenario = scenario;
        process = host.process();
        companion = scenario.process(process.node().index()).companion;
        port = process.jvm().port();
        operations = scenario.workload.filter(workload -> workload.settings.messages == null)
                .map(workload -> new OperationThreads(workload, process.node().name(), port));
    }

    /** Starts accepting commands, beginning with those that are waiting. */
    void open() {
        open = true;
        while (!waiting.isEmpty()) {
            send(waiting.remove(0), DeliveryTime.AFTER_WAITING);
        }
    }

    void accept(ArrivedCommand command) {
        if (open) {
            process.run(command.arrived().to(), () -> send(command, DeliveryTime.ON_ARRIVAL));
        } else {
            turnAway(command);
            waiting.add(command);
        }
    }

    private void send(ArrivedCommand command, DeliveryTime time) {
        if (companion != null) {
            execute(command);
            return;
        }
        if (operations.isPresent()) {
            host.health.tookCommand();
            operations.get().start((Operation) command.contents().apply(scenario.clientCommands().nobody()),
                    command.arrived());
            return;
        }
        if (process.node().isClient()) {
            sessions.start(command.arrived(), scenario.process(process.node().index()).client);
            return;
        }
        Object contents =
                command.path().isEmpty() ? command.contents().apply(scenario.clientCommands().nobody()) : null;
        if (contents instanceof ListClient.Request call) {
            request(command, call);
            return;
        }
        HttpCommand request = HttpCommand.of(contents);
        if (request != null && expectsHttp()) {
            request(command, request);
            return;
        }
        boolean delivered = host.plugin.deliver(command, time);
        if (delivered) {
            host.health.tookCommand();
        } else {
            retry(command, "an actor " + (command.path().isEmpty() ? "system" : "at /" + command.path()));
        }
    }

    /** Returns false if a string that looks like a request is meant for the actor that receives all commands. */
    private boolean expectsHttp() {
        return !host.plugin.hasEntry() || !host.serverPorts().isEmpty();
    }

    private void execute(ArrivedCommand command) {
        if (companion.isReady()) {
            companion.execute(command.contents().apply(scenario.clientCommands().nobody()),
                    reply -> reply(command.arrived(), reply));
        } else {
            retry(command, "a running server");
        }
    }

    private void request(ArrivedCommand command, HttpCommand request) {
        TcpNetwork tcp = process.jvm().tcp();
        List<Integer> ports = request.port() == 0
                ? host.serverPorts()
                : tcp.portsOf(process.node()).stream().filter(number -> number == request.port()).toList();
        if (ports.size() > 1) {
            throw HookError.wrong("a command for an HTTP server",
                    "does not specify a port, and the application listens on "
                            + ports + "; put the port before the path, as in GET :8080/seats/7");
        } else if (ports.isEmpty()) {
            retry(command, request.port() == 0 ? "an HTTP server" : "a server on port " + request.port());
        } else {
            request.send(tcp.connectClient(process.node(), ports.get(0)), ports.get(0),
                    () -> port.turnedAway(command.arrived().operation()),
                    response -> reply(command.arrived(),
                            new HttpReply(Integer.parseInt(response.word(1)), response.text())));
        }
    }

    private void request(ArrivedCommand command, ListClient.Request request) {
        ListClient.Origin origin = new ListClient.Origin(process, entryPoints,
                () -> port.turnedAway(command.arrived().operation()), reply -> reply(command.arrived(), reply));
        if (!request.send(origin)) {
            retry(command, "an HTTP server");
        }
    }

    private void reply(Message command, Object reply) {
        Endpoint from = SimulatedThread.currentOwner();
        if (from != null) {
            port.respond(new Response(from, command.from(), command.operation(),
                    scenario.clientCommands().reply(reply, isError(reply))));
        }
    }

    private boolean isError(Object reply) {
        if (!(reply instanceof HttpReply http)) {
            return reply instanceof Throwable;
        }
        if (http.status() == HttpURLConnection.HTTP_NOT_FOUND) {
            return host.health.lacksRoutes();
        }
        return http.status() >= HttpURLConnection.HTTP_INTERNAL_ERROR;
    }

    /** Retries the command after a second, because the application may still be starting. */
    private void retry(ArrivedCommand command, String receiver) {
        if (port.nowNanos() - command.sinceNanos() > PATIENCE_NANOS && !host.isAffected()) {
            throw noReceiver(command, receiver);
        }
        turnAway(command);
        host.later("connection", RETRY_NANOS,
                () -> process.run(command.arrived().to(), () -> send(command, DeliveryTime.AFTER_WAITING)));
    }

    private void turnAway(ArrivedCommand command) {
        host.health.turnedAwayCommand();
        port.commandWaits(command.arrived().operation());
    }

    private HookError noReceiver(ArrivedCommand command, String receiver) {
        String symptom = "needs " + receiver + ", but " + process.node().name() + " has none after a minute";
        String remedy = "correct the command, or send it to other nodes (an HTTP request path must start with a slash)";
        if (host.health.isUnproven()) {
            new StartDiagnosis(host).report(symptom);
            symptom += host.output.lastLines("; ");
            remedy = "fix its startup, " + remedy;
        }
        return HookError.wrong("the command " + command.arrived().text(), symptom + "; " + remedy);
    }
}
