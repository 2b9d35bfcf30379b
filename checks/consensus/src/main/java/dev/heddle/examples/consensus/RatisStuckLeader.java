package dev.heddle.examples.consensus;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.netty.NettyConfigKeys;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.rpc.SupportedRpcType;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.NetUtils;
import org.apache.ratis.util.TimeDuration;

/**
 * Shows without Heddle that Ratis cannot recover from an election while a follower is being made a listener; see
 * docs/upstream/ratis.md. With {@code -Dcontrol=true}, the follower is removed instead, and the group recovers.
 */
public final class RatisStuckLeader {
    private static final int BASE_PORT = 25530;
    private static final List<RaftPeer> PEERS = IntStream.rangeClosed(1, 3)
            .mapToObj(i -> RaftPeer.newBuilder().setId("n" + i).setAddress("127.0.0.1:" + (BASE_PORT + i)).build())
            .toList();

    private final RaftGroup group = RaftGroup.valueOf(RaftGroupId.randomId(), PEERS);
    private final Map<RaftPeer, RaftServer> servers = new HashMap<>();
    private final Path directory;

    private RatisStuckLeader(Path directory) {
        this.directory = directory;
    }

    /** @param arguments the directory for the members' logs */
    public static void main(String[] arguments) throws Exception {
        boolean recovers = new RatisStuckLeader(Files.createDirectories(Path.of(arguments[0]))).recovers();
        System.out.println(recovers ? "the defect did not occur"
                : "DEFECT: no write succeeds, although the stopped member is back");
        Runtime.getRuntime().halt(0);
    }

    private boolean recovers() throws Exception {
        for (RaftPeer peer : PEERS) {
            start(peer);
        }
        RaftClient patient = client(30);
        RaftPeerId leader = patient.io().send(Message.valueOf("first")).getServerId();
        List<RaftPeer> followers = PEERS.stream().filter(peer -> !peer.getId().equals(leader)).toList();
        RaftPeer demoted = followers.get(0);
        RaftClient operator = RaftClient.newBuilder().setRaftGroup(group).setProperties(properties())
                .setLeaderId(leader).setRetryPolicy(RetryPolicies.noRetry()).build();
        RaftPeer stopped = followers.get(1);
        servers.get(stopped).close();
        try {
            operator.admin().setConfiguration(PEERS.stream().filter(peer -> !peer.equals(demoted)).toList(),
                    Boolean.getBoolean("control") ? List.of() : List.of(demoted));
        } catch (IOException expected) {
            System.out.println("the change has begun, but cannot be committed");
        }
        TimeUnit.SECONDS.sleep(12);
        start(stopped);
        TimeUnit.SECONDS.sleep(20);
        try {
            return patient.io().send(Message.valueOf("second")).isSuccess();
        } catch (IOException refused) {
            printRoles();
            return false;
        }
    }

    private void start(RaftPeer peer) throws IOException {
        RaftProperties properties = properties();
        NettyConfigKeys.Server.setHost(properties, "127.0.0.1");
        NettyConfigKeys.Server.setPort(properties, NetUtils.createSocketAddr(peer.getAddress()).getPort());
        RaftServerConfigKeys.setStorageDir(properties, List.of(directory.resolve(peer.getId().toString()).toFile()));
        RaftServer server = RaftServer.newBuilder().setServerId(peer.getId()).setGroup(group).setProperties(properties)
                .setStateMachine(new BaseStateMachine()).setOption(RaftStorage.StartupOption.RECOVER).build();
        server.start();
        servers.put(peer, server);
    }

    /** Returns settings with which a leader outlasts the stopping of a follower for a few seconds. */
    private static RaftProperties properties() {
        RaftProperties properties = new RaftProperties();
        RaftConfigKeys.Rpc.setType(properties, SupportedRpcType.NETTY);
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.valueOf(6, TimeUnit.SECONDS));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.valueOf(9, TimeUnit.SECONDS));
        return properties;
    }

    private RaftClient client(int seconds) {
        return RaftClient.newBuilder().setRaftGroup(group).setProperties(properties())
                .setRetryPolicy(RetryPolicies.retryUpToMaximumCountWithFixedSleep(seconds, TimeDuration.ONE_SECOND))
                .build();
    }

    private void printRoles() throws IOException {
        for (RaftPeer peer : PEERS) {
            DivisionInfo info = servers.get(peer).getDivision(group.getGroupId()).getInfo();
            System.out.println(peer.getId() + ": " + info.getCurrentRole() + " in term " + info.getCurrentTerm()
                    + ", " + info.getLifeCycleState());
        }
    }
}
