package dev.heddle.jvm.service;

import dev.heddle.harness.schedule.event.TimerKind;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.NamedTask;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Timer;
import dev.heddle.jvm.net.Connection;
import dev.heddle.jvm.net.WaitQueue;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.thread.WaitingThreads;
import java.util.function.Function;

/**
 * A server that Heddle runs in a simulated process, using that process's steps, timers and clock. It has no
 * threads: its code runs in callbacks, which must not block.
 *
 * @param owner the name of the server's steps in schedules and explanations
 * @param portNumber the TCP port
 */
public record ServiceProcess(SimulatedProcess process, Endpoint owner, int portNumber) {
    /** Returns the calling process as a server. */
    public static ServiceProcess current(int portNumber) {
        SimulatedProcess process = SimulatedProcess.current();
        return new ServiceProcess(process, process.node().endpoint(), portNumber);
    }

    /** Returns the server that runs as a {@linkplain SimulatedProcess#startContainer container}. */
    public static ServiceProcess inContainer(SimulatedProcess container, int portNumber) {
        Node node = container.node();
        return new ServiceProcess(
                container, container.jvm().port().endpoint(node, node.name() + "/" + container.containerName()),
                portNumber);
    }

    /** Suspends the calling main thread permanently, so that its process keeps serving. */
    public static void serveForever() {
        new WaitingThreads().await(() -> false, WaitQueue.FOREVER);
    }

    public Port port() {
        return process.jvm().port();
    }

    /**
     * Accepts connections.
     *
     * @param accepts returns the code that runs each time a new connection receives bytes or ends
     * @return an action that frees the port
     */
    public Runnable listen(Function<Connection, Runnable> accepts) {
        return process.jvm().tcp().listen(process.node(), portNumber,
                connection -> connection.onChange(new InputWatcher(this, connection, accepts.apply(connection))));
    }

    /** Runs code in a later step, like a thread that has become runnable. */
    public void submit(String name, Runnable code) {
        ready(new NamedTask(owner, name, true), code);
    }

    /**
     * Runs part of a client's request in a later step, which is subject to call faults. If that part is lost, the
     * connection is reset before the code runs.
     */
    public void submitFor(Connection client, String name, Runnable code) {
        ready(new NamedTask(owner, name, true) {
            @Override
            public boolean isServiceExchange() {
                return true;
            }

            @Override
            public Node caller() {
                return client.peerNode();
            }
        }, () -> {
            if (port().losesCall()) {
                client.abort();
            }
            code.run();
        });
    }

    private void ready(NamedTask task, Runnable code) {
        port().ready(task, () -> process.run(owner, code));
    }

    /** Runs code after some simulated time, unless the result is {@linkplain Port#cancel cancelled}. */
    public Timer schedule(long delayNanos, Runnable code) {
        Timer timer = new Timer(owner, port().nowNanos() + delayNanos) {
            @Override
            public boolean isInternal() {
                return true;
            }

            @Override
            protected void perform() {
                process.run(owner, code);
            }

            @Override
            protected String describe() {
                return TimerKind.WAKE_UP.label();
            }
        };
        port().arm(timer);
        return timer;
    }

    /** The listener for one connection, which schedules a server step when there is something to read. */
    private static final class InputWatcher implements Runnable {
        private final ServiceProcess server;
        private final Connection connection;
        private final Runnable reader;
        private boolean scheduled;

        InputWatcher(ServiceProcess server, Connection connection, Runnable reader) {
            this.server = server;
            this.connection = connection;
            this.reader = reader;
        }

        @Override
        public void run() {
            // A connection outlives its server for as long as its last bytes are on their way.
            if (scheduled || !connection.isReadable() || !server.process.isAlive()) {
                return;
            }
            scheduled = true;
            String name = "request-" + connection.remote().getPort();
            if (connection.peerNode() == server.process.node()) {
                // Bytes within a machine arrive immediately, so this step models their transit time.
                server.submitFor(connection, name, this::read);
            } else {
                Endpoint running = server.port().running();
                boolean arriving = running != null && running.node() == server.process.node();
                server.ready(new NamedTask(server.owner, name, true, arriving), this::read);
            }
        }

        private void read() {
            scheduled = false;
            reader.run();
        }
    }
}
