package dev.heddle.system.service;

import dev.heddle.api.Service;
import dev.heddle.api.ServiceContext;
import dev.heddle.api.internal.Hooks;
import dev.heddle.api.internal.SharedDatabases;
import dev.heddle.harness.delivery.Endpoint;
import dev.heddle.harness.delivery.Node;
import dev.heddle.jvm.SimulatedJvm;
import dev.heddle.jvm.SimulatedProcess;
import dev.heddle.jvm.SimulatedThread;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** The network between the nodes and the simulated services of a scenario. */
public final class ServiceCalls implements ServiceContext, SharedDatabases {

    private final SimulatedJvm jvm;
    /** The services that have started in this execution. */
    private final List<Service<?>> started = new ArrayList<>();
    private final Map<Node, List<Runnable>> cleanups = new HashMap<>();
    private boolean sharesDatabase;

    public ServiceCalls(SimulatedJvm jvm) {
        this.jvm = jvm;
        jvm.attach(this);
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
        Endpoint caller = SimulatedThread.currentOwner();
        if (caller == null) {
            arrived.complete(null);
        } else {
            jvm.port().submit(new ServiceExchange(jvm.process(caller.node()), caller, text,
                    () -> arrived.complete(null), arrived::completeExceptionally));
        }
        return arrived;
    }

    @Override
    public void listen(String host, int port, Consumer<Peer> accepts) {
        jvm.tcp().listen(host, port, accepts == null ? null : connection -> accepts.accept(new ServiceEnd(connection)));
    }

    @Override
    public void onCrash(Runnable cleanup) {
        cleanups.computeIfAbsent(SimulatedThread.currentOwner().node(), node -> new ArrayList<>()).add(cleanup);
    }

    @Override
    public void shareDatabase() {
        sharesDatabase = true;
        jvm.shareDatabase();
    }

    /** Returns the connection that the running code gets in place of a new connection to an embedded database. */
    public static java.sql.Connection connected(java.sql.Connection real) {
        return SimulatedThread.currentOwner() != null
                && SimulatedProcess.current().jvm().attachment() instanceof ServiceCalls calls && calls.sharesDatabase
                        ? RemoteJdbc.of(real, calls)
                        : real;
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
