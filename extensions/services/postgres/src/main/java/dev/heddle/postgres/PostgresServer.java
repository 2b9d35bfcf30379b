package dev.heddle.postgres;

import dev.heddle.extensions.trials.data.OutcomeSource;
import dev.heddle.extensions.trials.data.StoredPayloads;
import dev.heddle.extensions.trials.outcome.Fact;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.jdbc.StaleReads;
import dev.heddle.jvm.net.Connection;
import dev.heddle.jvm.process.SimulatedJvm;
import dev.heddle.jvm.service.ServiceProcess;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.lockstep.ClientProtocol;
import dev.heddle.lockstep.LockstepProcess;
import dev.heddle.lockstep.LockstepService;
import dev.heddle.lockstep.ProcessTree;
import dev.heddle.lockstep.RealWorld;
import dev.heddle.lockstep.ServerDirectory;
import dev.heddle.system.property.NodeDownException;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** One PostgreSQL server in one execution. Its data survives restarts. */
public final class PostgresServer implements OutcomeSource {
    /** The name under which schedules record the version. */
    public static final String PRODUCT = "postgresql";

    private static final String DUPLICATE_OBJECT = "42710";

    private final DatabaseSetup setup;
    /** The users that exist, if the server accepts any name. */
    private final Set<String> users = new HashSet<>(Set.of(Postmaster.ADMIN));
    /** The number of sessions that each node has opened. */
    private final Map<String, Integer> sessions = new HashMap<>();
    /** The name of each session, by process id. */
    private final Map<Integer, String> clients = new HashMap<>();
    private final StaleReads staleReads = new StaleReads();
    private ServerDirectory directory;
    private ServiceProcess host;
    private ProcessTree tree;
    private LockstepService service;
    private CommittedRows reader;
    private TableContents tables;

    public PostgresServer(DatabaseSetup setup) {
        this.setup = setup;
    }

    /**
     * Returns the major version of the server on this machine.
     *
     * @throws HookError if there is none
     */
    public static int majorVersion() {
        return RealWorld.call(DataDirectories::shared).programs.majorVersion();
    }

    /**
     * Starts the server, or restarts it with its existing data. Takes no simulated time.
     *
     * @throws HookError if PostgreSQL is missing, or the setup is invalid
     */
    public void boot(ServiceProcess newHost) {
        host = newHost;
        SimulatedJvm jvm = host.process().jvm();
        if (directory == null) {
            long beginNanos = jvm.background().machine().wallNanos() - (host.port().nowNanos() - World.EPOCH_NANOS);
            directory = initialData(TimeUnit.NANOSECONDS.toMicros(beginNanos));
            jvm.background().releaseAtEnd(this::discardData);
        }
        long seed = host.port().random().nextLong();
        tree = RealWorld.call(() -> Postmaster.start(directory, setup, seed, LockstepService.nowMicros(host)));
        clients.clear();
        reader = new CommittedRows(tree, host);
        tables = new TableContents(tree, host, setup.database());
        service = new LockstepService(host, tree, ClientSession::new);
        host.process().node().limitConnections();
        if (host.process().node().isService()) {
            host.port().remark(new Remark(Remark.Topic.DATABASE, host.owner().name()));
        }
        host.port().dependsOn(PRODUCT, majorVersion());
        host.port().remark(new Remark(Remark.Topic.SOUGHT,
                "PostgreSQL replicas, database power loss, and row-level races between "
                        + "two statements (not simulated)"));
    }

    private ServerDirectory initialData(long beginMicros) {
        try {
            return RealWorld.call(() -> DataDirectories.shared().open(setup, beginMicros));
        } catch (BlockedScriptException blocked) {
            throw Carrier.refusal(blocked.getMessage(), "remove that statement, or put its data into the script with"
                    + " COPY FROM stdin; see docs/reference/safety.md");
        }
    }

    /** Ends all sessions as {@code pg_ctl stop} does, and suspends the calling thread until the server has exited. */
    public void shutDown() {
        service.shutDown();
    }

    /** Kills the server, and resets its connections. */
    public void kill() {
        service.kill();
    }

    /** Releases the data directory of a server that has exited. */
    void discardData() {
        if (directory != null) {
            RealWorld.run(directory::close);
            directory = null;
        }
    }

    /** Returns the reader for properties. Aborts evaluation of the calling property if the server is down. */
    public CommittedRows reader() {
        if (service == null || !service.isServing()) {
            throw new NodeDownException(List.of(host == null ? PRODUCT : host.owner().name()),
                    Clause.of("%s is not running", "PostgreSQL"));
        }
        return reader;
    }

    @Override
    public List<Fact> facts(StoredPayloads payloads) {
        return service != null && service.isServing() ? tables.facts(payloads) : List.of();
    }

    @Override
    public Optional<BooleanSupplier> checkpoint() {
        return service != null && service.isServing() ? tables.checkpoint() : Optional.empty();
    }

    @Override
    public void advanceSequences() {
        if (service != null && service.isServing()) {
            tables.advanceSequences();
        }
    }

    private void createUser(String name) throws IOException {
        long nowMicros = LockstepService.nowMicros(host);
        LockstepProcess backend = tree.connect(ProcessTree.LOCAL_CLIENT, nowMicros).orElseThrow();
        AdminSession session = new AdminSession(backend, Postmaster.ADMIN, false);
        var result = session.query("SET default_transaction_read_only = off;"
                + " COMMIT; CREATE ROLE \"" + name.replace("\"", "\"\"") + "\" SUPERUSER LOGIN", nowMicros);
        if (result.error().filter(error -> !error.sqlState().equals(DUPLICATE_OBJECT)).isEmpty()) {
            users.add(name);
        }
        session.close(nowMicros);
    }

    /** The server's view of one client. */
    private final class ClientSession implements ClientProtocol {
        private final Connection connection;
        private final SqlRequests requests;
        private final SqlNotes notes;
        private boolean admitted;

        ClientSession(Connection connection) {
            this.connection = connection;
            requests = new SqlRequests(host.port().log().notes());
            notes = new SqlNotes(requests, host, clientName(), staleReads);
            connection.tapClient(requests);
        }

        private String clientName() {
            Node client = connection.peerNode();
            return "connection " + sessions.merge(client.name(), 1, Integer::sum)
                    + (client == host.process().node() ? "" : " of " + client.name());
        }

        @Override
        public boolean tryAdmit() {
            if (admitted || requests.user().isEmpty() || !service.isServing()) {
                return true;
            } else if (host.port().nowNanos() < host.process().node().fullUntilNanos()) {
                byte[] rejection =
                        WireMessage.encode('E', "SFATAL\0VFATAL\0C53300\0Msorry, too many clients already\0\0");
                connection.writeAll(rejection, notes.replied(rejection));
                return false;
            } else if (setup.owner().user().isEmpty() && !users.contains(requests.user())) {
                RealWorld.run(() -> createUser(requests.user()));
            }
            admitted = true;
            return true;
        }

        @Override
        public String replied(LockstepProcess backend, byte[] output) {
            clients.put(backend.pid(), notes.client);
            if (requests.commitsPrepared()) {
                tree.committed();
            }
            String name = notes.replied(output);
            if (backend.isCommitting()) {
                notes.committing();
            } else if (backend.hasEnded()) {
                notes.ended();
            } else if (host.port().log().notes().areWanted() && !requests.open.isEmpty() && service.isServing()) {
                RealWorld.run(() -> tree.runBackground(LockstepService.nowMicros(host)));
                reader.lockWait(setup.database(), backend.pid()).ifPresent(wait -> notes.waits(wait.sql(),
                        wait.holders().stream().map(pid -> clients.getOrDefault(pid, "the server")).toList()));
            }
            return name;
        }

        @Override
        public String openRequest() {
            return requests.open.stream().map(SqlStatement::quoted).collect(Collectors.joining(", "));
        }
    }
}
