package dev.heddle.jvm.machine;

import dev.heddle.harness.support.library.ProjectSettings;
import dev.heddle.harness.world.Census;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.jvm.concurrent.ThreadCalls;
import dev.heddle.jvm.lang.Instructions;
import dev.heddle.jvm.net.Hosts;
import dev.heddle.jvm.net.NameServer;
import dev.heddle.jvm.net.SimulatedSockets;
import dev.heddle.jvm.net.SocketOwner;
import dev.heddle.jvm.net.TcpNetwork;
import dev.heddle.jvm.net.WaitQueue;
import dev.heddle.jvm.process.Denials;
import dev.heddle.jvm.process.ExpectedPeers;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.rewriting.Memory;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.WaitingThreads;
import java.net.DatagramSocketImplFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.SocketImplFactory;
import java.net.UnknownHostException;
import java.nio.channels.spi.SelectorProvider;
import java.util.List;

/** The interceptions that redirect the JDK's sockets and host names to the simulation's {@link TcpNetwork}. */
public final class SocketCalls {
    private static final String DATAGRAM_SOCKET = "java.net.NetMulticastSocket";
    private static final long DATAGRAM_IMPL =
            Memory.offset(Class.forName(Object.class.getModule(), DATAGRAM_SOCKET), "impl");
    private static final String LOCALHOST = "localhost";
    private static final int POSTGRES_PORT = 5432;
    private static final SimulatedSockets SOCKETS = new SimulatedSockets(SocketCalls::caller);

    private SocketCalls() {}

    private static SocketOwner caller() {
        SimulatedThread thread = SimulatedThread.current();
        if (Carrier.current().runsSharedInitializer()) {
            // A static initializer in Akka's test kit probes which addresses it can bind. It runs once for all
            // executions, so it gets its own network.
            SimulatedProcess observed = SimulatedProcess.current();
            return new ProcessSockets(observed, new TcpNetwork(observed.jvm().port(), List.of()));
        } else if (thread == null || thread.process().node() == null) {
            throw Carrier.refusal("opened a socket outside of a node", "open it from a node's code");
        }
        return new ProcessSockets(SimulatedProcess.of(thread), SimulatedProcess.of(thread).jvm().tcp());
    }

    @Intercept.Body("java.nio.channels.spi.SelectorProvider.provider")
    public static SelectorProvider selectorProvider() {
        return SOCKETS;
    }

    @Intercept.Read("java.net.Socket.factory")
    public static SocketImplFactory socketFactory(SocketImplFactory real) {
        return Instructions.isSimulated() ? SOCKETS : real;
    }

    @Intercept.Read("java.net.ServerSocket.factory")
    public static SocketImplFactory serverSocketFactory(SocketImplFactory real) {
        return Instructions.isSimulated() ? SOCKETS::createServerSocketImpl : real;
    }

    @Intercept.Read("java.net.DatagramSocket.factory")
    public static DatagramSocketImplFactory datagramSocketFactory(DatagramSocketImplFactory real) {
        return Instructions.isSimulated() ? SOCKETS::createDatagramSocketImpl : real;
    }

    public static boolean hasClosedItself(Object socket) {
        return SimulatedSockets.isClosed(Memory.UNSAFE.getReference(socket, DATAGRAM_IMPL));
    }

    /** An interrupt can close a datagram socket. The JDK expects that only of its own implementation. */
    @Intercept.Body(value = DATAGRAM_SOCKET + ".isClosed", when = "hasClosedItself")
    public static boolean isClosed() {
        return true;
    }

    /** Keeps {@code HttpURLConnection} connections out of the JDK's pool, which all processes would share. */
    @Intercept.Read("sun.net.www.http.HttpClient.keepAliveProp")
    public static boolean poolsConnections(boolean real) {
        return real && !Instructions.isSimulated();
    }

    /** Blocks calls that open sockets that are not simulated. They would wait in native code. */
    @Intercept.BeforeBody({"sun.nio.ch.Net.socket", "sun.nio.ch.Net.serverSocket",
        "sun.nio.ch.UnixDomainSockets.socket",
        "java.nio.channels.spi.AsynchronousChannelProvider.provider"})
    public static void beforeRealSocket() throws SocketException {
        if (Instructions.isSimulated()) {
            throw caller().refuse(SocketOwner.OTHER_SOCKET);
        }
    }

    @Intercept.Body("java.net.InetAddress.getLocalHost")
    public static InetAddress localHost() {
        Carrier.current().dependsOnProcess();
        SimulatedProcess process = SimulatedProcess.current();
        // A test gets the loopback address, so that a connection to a real server on its own host is recognized and
        // reported.
        return process.hasPeers() && !Carrier.current().runsSharedInitializer()
                ? process.jvm().tcp().hosts().addressOf(process.node())
                : InetAddress.getLoopbackAddress();
    }

    /** Resolves the names of nodes and services, without querying a real name server. */
    @Intercept.Body("java.net.InetAddress.getAllByName0")
    public static InetAddress[] addresses(String host) throws UnknownHostException {
        SimulatedProcess process = SimulatedProcess.current();
        Hosts hosts = process.jvm().tcp().hosts();
        NameServer.Lookup lookup = lookUp(host, process);
        if (lookup.address() != null) {
            return new InetAddress[] {lookup.address()};
        } else if (lookup.failed()) {
            throw new UnknownHostException(host + ": Temporary failure in name resolution");
        } else if (process.hasPeers() && ThreadCalls.runsNode()) {
            ExpectedPeers.of(process).expect(
                    "looked up the host " + host + ", which is not a node or a simulated service",
                    () -> hosts.resolve(host) != null);
        }
        throw new UnknownHostException(host + ": no simulated node or service has this name");
    }

    /** Resolves a host name. The machine's own names, and lookups by the engine, bypass the cache. */
    private static NameServer.Lookup lookUp(String host, SimulatedProcess process) {
        if (host.equalsIgnoreCase(LOCALHOST)) {
            return new NameServer.Lookup(InetAddress.getLoopbackAddress(), false, 0);
        } else if (!ThreadCalls.runsNode() || Carrier.current().runsSharedInitializer()
                || host.equals(process.node().name())) {
            return new NameServer.Lookup(process.jvm().tcp().hosts().resolve(host), false, 0);
        }
        Carrier.current().dependsOnProcess();
        return process.singleton(NameCache.class, () -> new NameCache(process)).lookUp(host);
    }

    @Intercept.Body("java.net.InetAddress.getHostFromNameService")
    public static String hostName(InetAddress address) {
        return address.equals(InetAddress.getLoopbackAddress()) ? LOCALHOST : address.getHostAddress();
    }

    private record ProcessSockets(SimulatedProcess process, TcpNetwork network) implements SocketOwner {

        @Override
        public Node node() {
            return process.node();
        }

        @Override
        public void opened(Runnable close) {
            if (process.isContainer()) {
                process.onKill(close);
            }
        }

        @Override
        public void connected(Census.Item connection) {
            process.track("connections", connection);
        }

        @Override
        public WaitQueue newWaitQueue() {
            return new WaitingThreads();
        }

        @Override
        public boolean unknown(InetSocketAddress address) {
            String location = address.getHostString() + ":" + address.getPort();
            String action = "connected to " + location + ", where no node or simulated service is listening";
            if (address.getPort() == POSTGRES_PORT && process.environment() != null && !process.hasPeers()) {
                Denials.deny(action, "to start a server for the tests, add postgres=jdbc:postgresql://" + location
                        + "/DATABASE to " + ProjectSettings.RESOURCE + "; see docs/reference/testcontainers.md");
            } else {
                ExpectedPeers.of(process).expect(action, () -> !network().mayBeReal(address));
            }
            return !process.hasPeers();
        }

        @Override
        public SocketException refuse(String action) {
            return new SocketException(Denials.deny(action + ", which Heddle does not simulate",
                    "put the connection behind an interface, and give the application an in-memory implementation"));
        }
    }
}
