package dev.heddle.system.service;

import dev.heddle.api.Service;
import dev.heddle.api.ServiceContext;
import dev.heddle.api.internal.Hooks;
import dev.heddle.api.internal.SharedDatabases;
import dev.heddle.harness.delivery.Endpoint;
import dev.heddle.harness.delivery.Node;
import dev.heddle.jvm.Carrier;
import dev.heddle.jvm.SimulatedJvm;
import dev.heddle.jvm.SimulatedThread;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;

/** The network between the nodes and the simulated services of a scenario. */
public final class ServiceCalls implements ServiceContext, SharedDatabases {

    private static final long RETRY_NANOS = 100_000_000;

    private final SimulatedJvm jvm;
    /** The services that have started in this execution. */
    private final List<Service<?>> started = new ArrayList<>();
    private final Map<Node, List<Runnable>> cleanups = new HashMap<>();
    private final List<SqlServer> databases = new ArrayList<>();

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
    public void onCrash(Runnable cleanup) {
        cleanups.computeIfAbsent(SimulatedThread.currentOwner().node(), node -> new ArrayList<>()).add(cleanup);
    }

    @Override
    public void share(SqlServer server) {
        databases.add(server);
        jvm.shareDatabase();
    }

    /** Returns the services of the running code's scenario, or null. */
    private static ServiceCalls current() {
        Carrier carrier = Carrier.current();
        return carrier != null && carrier.process().jvm().attachment() instanceof ServiceCalls calls ? calls : null;
    }

    private Optional<SqlServer> databaseAt(String url) {
        return databases.stream().filter(database -> database.serves(url)).findFirst();
    }

    /** Returns true if a text is the JDBC URL of a database in the running code's scenario. */
    public static boolean hasDatabase(String url) {
        return url != null && current() != null && current().databaseAt(url).isPresent();
    }

    /** Connects the running code to a database for which {@link #hasDatabase} is true. */
    public static Connection connect(String url) throws SQLException {
        ServiceCalls calls = current();
        SqlSession session = calls.databaseAt(url).orElseThrow().connect(url);
        if (SimulatedThread.currentOwner() == null) {
            return session.connection();
        }
        RemoteSession remote = new RemoteSession(session, calls);
        // The session ends in the background process, because an observer could not wake the threads that wait for the
        // session's locks.
        calls.onCrash(() -> calls.jvm.background().run(null, () -> remote.broken("the node has crashed", null)));
        return RemoteJdbc.of(remote);
    }

    /** Returns the URL of one of H2's data sources. */
    public static String urlOf(Object source) throws SQLException {
        try {
            return (String) source.getClass().getMethod("getURL").invoke(source);
        } catch (ReflectiveOperationException e) {
            throw new SQLException("cannot read the URL of " + source, e);
        }
    }

    /** Lets a statement wait before it tries again to write a key that another transaction has not committed. */
    public static void awaitOtherTransaction() {
        if (SimulatedThread.currentOwner() != null && sharesDatabase()) {
            LockSupport.parkNanos(RETRY_NANOS);
        }
    }

    /** Returns true if the running code's scenario has an embedded database. */
    public static boolean sharesDatabase() {
        return current() != null && !current().databases.isEmpty();
    }

    /** Returns the time of a clock that no fault skews. */
    public static Instant databaseTime() {
        return Instant.ofEpochSecond(0, current().jvm.background().machine().wallNanos());
    }

    /** Called after a node has crashed. */
    public void crashed(Node node) {
        jvm.runObserving(() -> cleanups.getOrDefault(node, List.of()).forEach(Runnable::run));
        cleanups.remove(node);
    }

    /** Forgets the last execution. */
    public void reset() {
        started.clear();
        databases.clear();
        cleanups.clear();
    }
}
