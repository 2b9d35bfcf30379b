package dev.heddle.akka.process;

import akka.actor.ActorRef;
import akka.remote.RemoteActorRefProvider;
import dev.heddle.akka.actor.Activity;
import dev.heddle.akka.actor.ClientRef;
import dev.heddle.akka.http.HttpServers;
import dev.heddle.akka.http.RequestText;
import dev.heddle.akka.timer.EnvironmentTimer;
import dev.heddle.harness.world.Message;
import dev.heddle.harness.world.Port;
import dev.heddle.jvm.SimulatedProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import scala.collection.immutable.Map.Map1;

/** The entry point of one process for clients' commands. A command waits until the application can take it. */
final class Reception {
    private static final long RECONNECT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final SimulatedProcess process;
    private final HttpServers http = new HttpServers();
    private final List<Runnable> waiting = new ArrayList<>();
    private ClientRefs clients;
    /** The actor that commands go to, or null until it is known. */
    private ActorRef entry;
    /** True if the scenario chose {@link #entry}; false if it is the guardian. */
    private boolean chosen;

    Reception(SimulatedProcess process) {
        this.process = process;
    }

    HttpServers http() {
        return http;
    }

    /** Lets other nodes answer the clients of this process. */
    void connect(ClientRefs refs, RemoteActorRefProvider provider) {
        clients = refs;
        provider.local().registerExtraNames(new Map1<>(ClientRef.PARENT, refs));
    }

    /** Sends all commands to an actor from now on, beginning with those that have waited. */
    void open(ActorRef actor, boolean byScenario) {
        entry = actor;
        chosen = byScenario;
        while (!waiting.isEmpty()) {
            waiting.remove(0).run();
        }
    }

    /** @param contents creates the message, given the address for its answer */
    void accept(Message command, Function<ActorRef, Object> contents) {
        if (entry == null) {
            waiting.add(() -> send(command, contents));
        } else {
            process.run(command.to(), () -> Activity.passOn(command, () -> send(command, contents)));
        }
    }

    private void send(Message command, Function<ActorRef, Object> contents) {
        ClientRef client = clients.of(command.from(), command.operation());
        Object message = contents.apply(client);
        boolean request = RequestText.matches(message);
        if (request && http.any()) {
            http.handle((String) message, client);
        } else if (request && !chosen) {
            // The application does not listen yet, so the client tries again.
            Port port = process.jvm().port();
            port.arm(new EnvironmentTimer(process.node(), "connection", port.nowNanos() + RECONNECT_NANOS,
                    () -> process.run(command.to(), () -> send(command, contents))));
        } else {
            entry.tell(message, client);
        }
    }
}
