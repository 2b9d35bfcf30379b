package dev.heddle.akka.process;

import akka.actor.ActorRef;
import akka.actor.ActorRefProvider;
import akka.actor.ActorRefWithCell;
import akka.actor.ActorSystemImpl;
import akka.actor.InternalActorRef;
import akka.actor.LocalActorRefProvider;
import akka.remote.RemoteActorRefProvider;
import dev.heddle.akka.actor.Activity;
import dev.heddle.akka.actor.ActorHost;
import dev.heddle.akka.actor.ClientRef;
import dev.heddle.akka.http.HttpCommand;
import dev.heddle.api.HttpAnswer;
import dev.heddle.harness.world.HookError;
import dev.heddle.harness.world.Message;
import dev.heddle.harness.world.Port;
import dev.heddle.jvm.EnvironmentTimer;
import dev.heddle.jvm.SimulatedProcess;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import scala.collection.immutable.Map.Map1;

import akka.actor.Nobody$;

/**
 * The entry point of one process for clients' commands. A request goes to the HTTP server, and any other command to an
 * actor. A command waits until the application can take it.
 */
final class Reception {

    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** The time after which a receiver that does not exist counts as a mistake in the scenario. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final String MANAGEMENT_PORT = "management.http.port";

    private final ActorHost host;
    private final SimulatedProcess process;
    private final Port port;
    private final ActorSystems systems;
    private final NodeAddresses addresses;
    private final Map<ActorRefProvider, ClientRefs> clients = new IdentityHashMap<>();
    private final List<Command> waiting = new ArrayList<>();
    /** The actor that the scenario has chosen for commands, or null. */
    private ActorRef entry;
    private boolean open;

    /**
     * A client's command.
     *
     * @param path the path of the receiving actor without its first slash, or an empty text
     * @param contents creates the message, given the address for its answer
     */
    record Command(Message arrived, String path, Function<ActorRef, Object> contents, long sinceNanos) {}

    Reception(ActorHost host, SimulatedProcess process, ActorSystems systems, NodeAddresses addresses) {
        this.host = host;
        this.process = process;
        this.systems = systems;
        this.addresses = addresses;
        port = process.jvm().port();
    }

    /** Lets the actors of a new system, and other nodes, answer the clients of this process. */
    void connect(ClientRefs refs) {
        ActorRefProvider provider = refs.provider();
        clients.put(provider, refs);
        (provider instanceof LocalActorRefProvider local ? local : ((RemoteActorRefProvider) provider).local())
                .registerExtraNames(new Map1<>(ClientRef.PARENT, refs));
    }

    /**
     * Accepts commands from now on, beginning with those that have waited.
     *
     * @param chosen the actor for commands without a path; null for the guardian
     */
    void open(ActorRef chosen) {
        entry = chosen;
        open = true;
        while (!waiting.isEmpty()) {
            send(waiting.remove(0));
        }
    }

    void accept(Command command) {
        if (open) {
            process.run(command.arrived.to(), () -> Activity.passOn(command.arrived, () -> send(command)));
        } else {
            waiting.add(command);
        }
    }

    private void send(Command command) {
        HttpCommand request = command.path.isEmpty() ? HttpCommand.of(command.contents.apply(Nobody$.MODULE$)) : null;
        if (request != null && (entry == null || !serverPorts().isEmpty())) {
            request(command, request);
            return;
        }
        InternalActorRef receiver = receiver(command.path);
        if (receiver == null) {
            retry(command, "an actor " + (command.path.isEmpty() ? "system" : "at /" + command.path));
        } else {
            ClientRef client =
                    clients.get(receiver.provider()).of(command.arrived.from(), command.arrived.operation());
            receiver.tell(command.contents.apply(client), client);
        }
    }

    /** Returns the actor with a path, or null if there is none yet. */
    private InternalActorRef receiver(String path) {
        if (path.isEmpty() && entry != null) {
            return (InternalActorRef) entry;
        }
        List<ActorSystemImpl> running = systems.running();
        for (ActorSystemImpl system : running) {
            ActorRef actor = system.provider().resolveActorRef(system.provider().rootPath() + path);
            if (path.isEmpty() ? system.guardianProps().isDefined() : actor instanceof ActorRefWithCell) {
                return path.isEmpty() ? system.guardian() : (InternalActorRef) actor;
            }
        }
        if (path.isEmpty() && !running.isEmpty()) {
            throw HookError.wrong("the scenario", "sends commands to the guardian of a classic actor system, which"
                    + " handles none; name the actor by its path, as in clientsSend(\"/user/shop\", …)");
        }
        return null;
    }

    private void request(Command command, HttpCommand request) {
        List<Integer> ports = request.port() == 0
                ? serverPorts()
                : process.jvm().tcp().portsOf(process.node()).stream().filter(one -> one == request.port()).toList();
        if (ports.size() > 1) {
            throw HookError.wrong("a command for an HTTP server", "names no port, and the application listens on "
                    + ports + "; put the port before the path, as in GET :8080/seats/7");
        } else if (ports.isEmpty()) {
            retry(command, request.port() == 0 ? "an HTTP server" : "a server on the port " + request.port());
        } else {
            request.send(process.jvm().tcp().connectClient(process.node(), ports.get(0)), ports.get(0),
                    response -> {
                        HttpAnswer answer = new HttpAnswer(Integer.parseInt(response.word(1)), response.text());
                        host.respond(command.arrived.from(), command.arrived.operation(), answer,
                                answer.status() >= HttpURLConnection.HTTP_INTERNAL_ERROR);
                    });
        }
    }

    /** Returns the ports on which the process listens, except those of remoting and of Akka Management. */
    private List<Integer> serverPorts() {
        List<String> management = systems.running().stream().map(system -> system.settings().config().getConfig("akka"))
                .filter(config -> config.hasPath(MANAGEMENT_PORT)).map(config -> config.getString(MANAGEMENT_PORT))
                .toList();
        return process.jvm().tcp().portsOf(process.node()).stream()
                .filter(one -> !addresses.isRemoting(process.node(), one) && !management.contains(one.toString()))
                .toList();
    }

    /** Tries the command again after a second, because the application may still be starting. */
    private void retry(Command command, String receiver) {
        if (port.faultFree() && port.nowNanos() - command.sinceNanos > PATIENCE_NANOS) {
            throw HookError.wrong("the command " + command.arrived.text(), "needs " + receiver + ", but "
                    + process.node().name() + " has none after a minute; correct the command, or send it to other"
                    + " nodes");
        }
        port.arm(new EnvironmentTimer(process.node(), "connection", port.nowNanos() + RETRY_NANOS,
                () -> process.run(command.arrived.to(), () -> send(command))));
    }
}
