package dev.heddle.akka.service;

import dev.heddle.akka.actor.Activity;
import dev.heddle.akka.actor.ActorHost;
import dev.heddle.akka.internal.Hooks;
import dev.heddle.api.Service;
import dev.heddle.api.ServiceContext;
import dev.heddle.harness.world.Endpoint;
import dev.heddle.harness.world.Node;
import dev.heddle.jvm.SimulatedJvm;
import dev.heddle.jvm.net.Connection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** The network between the nodes and the simulated services of a scenario. */
public final class ServiceCalls implements ServiceContext {

    private final SimulatedJvm jvm;
    /** The services that have started in this execution. */
    private final List<Service<?>> started = new ArrayList<>();
    private final Map<Node, List<Runnable>> cleanups = new HashMap<>();
    private boolean sharesH2;

    public ServiceCalls(SimulatedJvm jvm) {
        this.jvm = jvm;
    }

    /** Starts a service, unless it has started in this execution. */
    public void start(Service<?> service) {
        if (!started.contains(service)) {
            started.add(service);
            Hooks.call("the start of the service " + service, () -> {
                service.start(this);
                return null;
            });
        }
    }

    @Override
    public CompletionStage<Void> transmit(String text) {
        CompletableFuture<Void> arrived = new CompletableFuture<>();
        Endpoint caller = Activity.owner();
        if (caller == null) {
            arrived.complete(null);
        } else {
            jvm.port().submit(new ServiceExchange(ActorHost.current().process(caller.node()), caller, text,
                    () -> arrived.complete(null), arrived::completeExceptionally));
        }
        return arrived;
    }

    @Override
    public void listen(String host, int port, Consumer<Connection> accepts) {
        jvm.tcp().listen(host, port, accepts);
    }

    @Override
    public void onCrash(Runnable cleanup) {
        cleanups.computeIfAbsent(Activity.owner().node(), node -> new ArrayList<>()).add(cleanup);
    }

    /** Lets all nodes share H2's in-memory databases. */
    public void shareH2() {
        sharesH2 = true;
        jvm.shareStatics("org.h2.");
    }

    /** Returns the connection that a node gets in place of a new connection to H2. */
    java.sql.Connection connected(java.sql.Connection real) {
        return sharesH2 && Activity.owner() != null ? RemoteJdbc.of(real, this) : real;
    }

    /** Called after a node has crashed. */
    public void crashed(Node node) {
        jvm.runObserving(() -> cleanups.getOrDefault(node, List.of()).forEach(Runnable::run));
        cleanups.remove(node);
    }

    /** Forgets the last execution. */
    public void reset() {
        started.clear();
        cleanups.clear();
    }
}
