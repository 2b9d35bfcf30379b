package dev.heddle.examples.consensus;

import dev.heddle.api.ClientWorkload;
import dev.heddle.api.Fault;
import dev.heddle.api.LeaderReporter;
import dev.heddle.api.Operation;
import dev.heddle.api.Result;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Properties;
import java.util.stream.IntStream;
import javax.security.sasl.SaslException;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import org.jspecify.annotations.Nullable;

/** A ZooKeeper ensemble. The list is the sequential children of the root. */
final class ZooKeeperList {
    private static final int SERVERS = 3;
    private static final int SESSION_MILLIS = 6_000;

    Scenario scenario(Setup setup) {
        boolean isPlain = setup.option("reads", "after-write|plain", "what makes a read current", "after-write")
                .equals("plain");
        ClientWorkload list = isPlain ? ClientWorkload.sequentialList() : ClientWorkload.list();
        list.throughClients(SERVERS, () -> new Connection(isPlain)::perform);
        LeaderReporter leader = new LeaderReporter();
        return Scenario.processes(SERVERS, number -> serve(number, leader)).uses(leader).workload(list)
                .tolerates(Fault.REPLICATED);
    }

    private static void serve(int number, LeaderReporter leader) throws Exception {
        Path id = Files.createDirectories(Path.of("/data")).resolve("myid");
        Files.writeString(id, Integer.toString(number));
        Properties settings = new Properties();
        settings.putAll(Map.of("tickTime", "500", "initLimit", "10", "syncLimit", "5", "dataDir", "/data",
                "clientPort", "2181"));
        IntStream.rangeClosed(1, SERVERS).forEach(i -> settings.put("server." + i, "n" + i + ":2888:3888"));
        System.setProperty("zookeeper.admin.enableServer", "false");
        QuorumPeerConfig config = new QuorumPeerConfig();
        config.parseProperties(settings);
        new QuorumPeerMain() {
            @Override
            protected QuorumPeer getQuorumPeer() throws SaslException {
                QuorumPeer peer = super.getQuorumPeer();
                leader.leadsWhile(() -> peer.leader != null);
                return peer;
            }
        }.runFromConfig(config);
    }

    /** A client, which opens a new session when its last one has expired. */
    private static final class Connection {
        private final boolean isPlain;
        private @Nullable ZooKeeper client;

        Connection(boolean isPlain) {
            this.isPlain = isPlain;
        }

        private synchronized ZooKeeper session() throws IOException {
            if (client == null || !client.getState().isAlive()) {
                client = new ZooKeeper("n1:2181,n2:2181,n3:2181", SESSION_MILLIS, _ -> {});
            }
            return client;
        }

        Result perform(Operation operation) throws Exception {
            ZooKeeper session = session();
            if (operation.type().equals("append")) {
                session.create("/v" + operation.value() + "-", null, ZooDefs.Ids.OPEN_ACL_UNSAFE,
                        CreateMode.PERSISTENT_SEQUENTIAL);
                return Result.ok().inSession(session.getSessionId());
            }
            if (!isPlain) {
                session.setData("/", null, -1);
            }
            return Result.ok(session.getChildren("/", false).stream().filter(name -> name.startsWith("v"))
                    .map(name -> name.substring(1).split("-")).sorted(Comparator.comparing(parts -> parts[1]))
                    .map(parts -> Integer.valueOf(parts[0])).toList()).inSession(session.getSessionId());
        }
    }
}
