package dev.heddle.lockstep;

import dev.heddle.harness.search.watchdog.Watchdog;
import dev.heddle.harness.world.call.CallLog;
import dev.heddle.harness.world.delivery.ClientRequest;
import dev.heddle.harness.world.delivery.Timer;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.jvm.net.Connection;
import dev.heddle.jvm.net.WaitQueue;
import dev.heddle.jvm.service.ServiceProcess;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.WaitingThreads;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The link between a {@link ProcessTree} and a simulation. It relays each simulated connection to a real process, and
 * turns the signals and deadlines of the processes into steps and timers.
 */
public final class LockstepService {
    private static final long NANOS_PER_MICRO = 1_000;

    private final ServiceProcess host;
    private final ProcessTree tree;
    private final Runnable freePort;
    private final Map<Integer, ProcessSteps> byPid = new LinkedHashMap<>();
    private final WaitingThreads awaitingEnd = new WaitingThreads();
    private boolean stopping;

    /** Starts accepting clients for a running server. The server is killed when the host's process ends. */
    public LockstepService(ServiceProcess host, ProcessTree tree, Function<Connection, ClientProtocol> protocols) {
        this.host = host;
        this.tree = tree;
        host.process().releaseAtEnd(() -> RealWorld.run(tree::close));
        freePort = host.listen(connection -> new Relay(connection, protocols.apply(connection))::forwardRequest);
        reschedule();
    }

    /** Returns a host's wall-clock time, in microseconds since 1970. */
    public static long nowMicros(ServiceProcess host) {
        return host.process().machine().wallNanos() / NANOS_PER_MICRO;
    }

    /** Sends {@code SIGINT} to the server, and suspends the calling thread until the server has exited. */
    public void shutDown() {
        stopping = true;
        RealWorld.run(tree::interrupt);
        reschedule();
        awaitingEnd.await(tree::hasEnded, WaitQueue.FOREVER);
    }

    /** Kills the server, and resets its connections. */
    public void kill() {
        stopping = true;
        RealWorld.run(tree::close);
        byPid.values().stream().filter(steps -> steps.relay != null).forEach(steps -> steps.relay.connection.abort());
        reschedule();
    }

    /** Returns true until the server is asked to shut down. */
    public boolean isServing() {
        return !stopping && !tree.hasEnded();
    }

    /** Runs the server's own work, and schedules a step or timer for each process that can continue. */
    private void reschedule() {
        RealWorld.run(() -> tree.runBackground(nowMicros(host)));
        tree.processes().forEach(this::stepsOf);
        byPid.values().forEach(ProcessSteps::reschedule);
        byPid.values().removeIf(steps -> steps.process.hasEnded());
        if (tree.hasEnded()) {
            freePort.run();
            awaitingEnd.signal();
            if (!stopping) {
                throw HookError.wrong("the server " + host.owner().name(),
                        "exited unexpectedly: " + RealWorld.call(tree::lastOutput));
            }
        }
    }

    private ProcessSteps stepsOf(LockstepProcess process) {
        return byPid.computeIfAbsent(process.pid(), pid -> new ProcessSteps(process));
    }

    /** The pending step and the timer of one process. */
    private final class ProcessSteps {
        final LockstepProcess process;
        /** The relay to the client, or null unless the process serves a simulated client. */
        Relay relay;

        /** The request whose statement the process runs. It may wait for a lock that another request releases. */
        ClientRequest request = ClientRequest.NONE;
        private boolean submitted;
        private long deadlineMicros = LockstepProcess.NEVER;
        private Timer timer;

        ProcessSteps(LockstepProcess process) {
            this.process = process;
        }

        void reschedule() {
            if (!submitted && !process.hasEnded() && (process.isCommitting() || process.runnable)) {
                submitted = true;
                CallLog calls = host.port().calls();
                ClientRequest waker = calls.request();
                calls.workFor(request);
                if (process.isCommitting()) {
                    host.submitFor(relay.connection, "commit", this::resume);
                } else {
                    host.submit("signal", this::resume);
                }
                calls.workFor(waker);
            }
            long next = process.hasEnded() || submitted ? LockstepProcess.NEVER : process.deadlineMicros();
            if (next != deadlineMicros || (timer != null && !timer.armed())) {
                Optional.ofNullable(timer).ifPresent(host.port()::cancel);
                deadlineMicros = next;
                timer = next == LockstepProcess.NEVER ? null
                        : host.schedule((next - nowMicros(host)) * NANOS_PER_MICRO, this::takeTurn);
            }
        }

        private void resume() {
            submitted = false;
            takeTurn();
        }

        void takeTurn() {
            if (!process.hasEnded() && !submitted) {
                RealWorld.call(this::run).ifPresentOrElse(this::giveUp, this::afterTurn);
            }
            LockstepService.this.reschedule();
        }

        private Optional<RunawayException> run() throws IOException {
            try {
                process.run(nowMicros(host));
                return Optional.empty();
            } catch (RunawayException e) {
                return Optional.of(e);
            }
        }

        private void giveUp(RunawayException runaway) {
            kill();
            refuse(work() + ", and " + runaway.getMessage(), "make the request finish on its own, because no simulated"
                    + " time passes while a server is busy; if it is just slow, set -D" + Watchdog.PROPERTY
                    + "=60s");
        }

        private void afterTurn() {
            process.refusal().ifPresent(attempt -> refuse(work() + ", which " + attempt.phrase(),
                    "send the data through the client's connection; see docs/reference/safety.md"));
            if (relay != null) {
                relay.forwardReply();
            }
        }

        private String work() {
            return "ran " + (relay == null ? "a background job" : relay.protocol.openRequest());
        }
    }

    /**
     * Marks the execution or running test as unsupported. The server is not part of the application, so it keeps
     * running.
     */
    private static void refuse(String what, String remedy) {
        SimulatedThread.current().refuse(what, remedy);
    }

    /** The relay between a simulated connection and its real process, which starts when the first bytes arrive. */
    private final class Relay {
        final Connection connection;
        final ClientProtocol protocol;

        private ProcessSteps steps;

        Relay(Connection connection, ClientProtocol protocol) {
            this.connection = connection;
            this.protocol = protocol;
        }

        void forwardRequest() {
            byte[] request = connection.takeBytes();
            if (!connection.isOver() && (tree.hasEnded() || !protocol.tryAdmit() || (steps == null && !connect()))) {
                connection.close();
            }
            if (steps == null) {
                reschedule();
                return;
            }
            steps.request = host.port().calls().request();
            ClientSocket client = steps.process.client();
            client.send(request);
            if (connection.isOver()) {
                RealWorld.run(client::close);
            } else if (connection.hasInputEnded()) {
                client.endOutput();
            }
            steps.takeTurn();
        }

        private boolean connect() {
            InetSocketAddress client = connection.remote();
            long address = ByteBuffer.allocate(Long.BYTES).putShort((short) host.portNumber())
                    .put(client.getAddress().getAddress(), 0, Integer.BYTES).putShort((short) client.getPort())
                    .getLong(0);
            RealWorld.call(() -> tree.connect(address, nowMicros(host))).ifPresent(process -> {
                steps = stepsOf(process);
                steps.relay = this;
            });
            return steps != null;
        }

        void forwardReply() {
            byte[] reply = steps.process.client().take();
            steps.process.configure(connection);
            connection.writeAll(reply, protocol.replied(steps.process, reply));
            if (steps.process.hasEnded()) {
                connection.close();
            }
        }
    }
}
