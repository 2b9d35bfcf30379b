package dev.heddle.join;

import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.cluster.MembershipListener;
import com.hazelcast.config.ClassFilter;
import com.hazelcast.config.Config;
import com.hazelcast.config.GlobalSerializerConfig;
import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.config.ServerSocketEndpointConfig;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.result.SearchPlan;
import dev.heddle.runner.search.Joining;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;

/** Connects processes with Hazelcast, which is used only to share strings. */
public final class HazelcastJoining implements Joining {
    private static final int PORT = 5701;
    /** The number of ports to try, which limits the processes per machine. */
    private static final int PORTS = 20;
    /** The number of backups of each map entry; Hazelcast's maximum. */
    private static final int COPIES = 6;

    @Override
    public SharedSearch join(
            List<String> hosts, String address, SearchPlan settings, Consumer<String> notes) {
        boolean kubernetes = hosts.equals(List.of("kubernetes"));
        Handshake handshake = new Handshake(System.getenv(SECRET), notes);
        String[] own = address.split(":", 2);
        if (kubernetes && own[0].startsWith("127.")) {
            throw new UsageException(
                    "--join kubernetes requires --bind with the pod's address, as in --bind $(POD_IP)");
        }
        checkAddress(own[0]);
        Config config = config();
        ServerSocketEndpointConfig endpoint = new ServerSocketEndpointConfig()
                .setPort(own.length == 1 ? PORT : port(own[1]))
                .setPortAutoIncrement(own.length == 1)
                .setPortCount(PORTS);
        endpoint.getInterfaces().setEnabled(true).addInterface(own[0]);
        config.getAdvancedNetworkConfig().setEnabled(true).setMemberEndpointConfig(endpoint);
        JoinConfig join = config.getAdvancedNetworkConfig().getJoin();
        join.getAutoDetectionConfig().setEnabled(false);
        if (kubernetes) {
            join.getKubernetesConfig().setEnabled(true).setProperty("service-dns", service());
        } else {
            join.getTcpIpConfig().setEnabled(true).setConnectionTimeoutSeconds(2)
                    .setMembers(hosts.stream().map(host -> resolved(host, own[0])).toList());
        }
        config.addListenerConfig(new ListenerConfig(new Notes(notes)));
        HazelcastInstance hazelcast = start(handshake, config, own);
        try {
            IMap<String, String> others = hazelcast.getMap("settings");
            settings.compare((name, value) -> Objects.requireNonNullElse(others.putIfAbsent(name, value), value));
            return new JoinedSearch(hazelcast, settings.id());
        } catch (UsageException e) {
            hazelcast.shutdown();
            throw e;
        }
    }

    private static HazelcastInstance start(Handshake handshake, Config config, String[] address) {
        try {
            return handshake.start(config);
        } catch (HazelcastException e) {
            String ports = address.length == 2
                    ? "port " + address[1] + " is"
                    : "ports " + PORT + " to " + (PORT + PORTS - 1) + " are";
            throw new UsageException("--bind: " + ports + " in use on " + address[0] + "; specify another port, as in"
                    + " --bind " + address[0] + ":6000", e);
        }
    }

    private static Config config() {
        // Some Hazelcast classes log before they read the configuration.
        System.setProperty("hazelcast.logging.type", "slf4j");
        Config config = new Config()
                .setClusterName("heddle")
                .setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.shutdownhook.enabled", "false")
                .setProperty("hazelcast.socket.bind.any", "false")
                .setProperty("hazelcast.tcp.join.port.try.count", Integer.toString(PORTS))
                .setProperty("hazelcast.wait.seconds.before.join", "0")
                .setProperty("hazelcast.heartbeat.interval.seconds", "2")
                .setProperty("hazelcast.max.no.heartbeat.seconds", "15")
                .setProperty("hazelcast.merge.first.run.delay.seconds", "20")
                .setProperty("hazelcast.merge.next.run.delay.seconds", "20")
                .setProperty("hazelcast.graceful.shutdown.max.wait", "10")
                .setProperty("hazelcast.partition.count", "7");
        config.getMapConfig("default").setBackupCount(COPIES);
        config.getMemberAttributeConfig().setAttribute(Members.ID, UUID.randomUUID().toString());
        // Without these two settings, Hazelcast would deserialize the Java objects that other processes send.
        config.getSerializationConfig()
                .setGlobalSerializerConfig(new GlobalSerializerConfig()
                        .setImplementation(new ErrorSerializer())
                        .setOverrideJavaSerialization(true))
                .setJavaSerializationFilterConfig(new JavaSerializationFilterConfig()
                        .setDefaultsDisabled(true)
                        .setWhitelist(new ClassFilter().addClasses("none")));
        return config;
    }

    private static int port(String text) {
        if (!text.matches("[0-9]{1,5}") || Integer.parseInt(text) > 65535) {
            throw new UsageException("--bind: '" + text + "' is not a valid port; specify a number up to 65535");
        }
        return Integer.parseInt(text);
    }

    /** Checks that a local address matches the pattern, which may contain {@code *}. */
    private static void checkAddress(String address) {
        String pattern = address.replace(".", "\\.").replace("*", "[0-9]+");
        try {
            if (NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .noneMatch(own -> own.getHostAddress().matches(pattern))) {
                throw new UsageException("--bind: no network interface has the address " + address);
            }
        } catch (SocketException e) {
            throw new UsageException("--bind: cannot determine this machine's addresses: " + e.getMessage(), e);
        }
    }

    /** Returns the address of a host, with its port if it has one. Hazelcast ignores host names in some cases. */
    private static String resolved(String host, String own) {
        String name = host.replaceFirst(":[0-9]+$", "");
        try {
            InetAddress address = InetAddress.getByName(name);
            if (own.startsWith("127.") && !address.isLoopbackAddress()) {
                throw new UsageException("--join " + host + " requires --bind with an address that other machines can"
                        + " reach, as in --bind 10.0.0.7 or --bind '10.0.0.*'");
            }
            return address.getHostAddress() + host.substring(name.length());
        } catch (UnknownHostException e) {
            throw new UsageException("--join: unknown host '" + name + "'", e);
        }
    }

    private static InetAddress podAddress() {
        try {
            return InetAddress.getLocalHost();
        } catch (UnknownHostException e) {
            throw new UsageException(
                    "--join kubernetes: cannot determine this machine's address: " + e.getMessage(), e);
        }
    }

    /** Returns the pod's headless service: its DNS name without the first label. */
    private static String service() {
        String pod = podAddress().getCanonicalHostName();
        int dot = pod.indexOf('.');
        if (dot < 0 || !pod.contains(".svc")) {
            throw new UsageException("--join kubernetes: the pod '" + pod + "' is not part of a headless service; set"
                    + " 'subdomain' in its manifest to the service's name");
        }
        return pod.substring(dot + 1);
    }

    /** A listener that reports processes that join or leave. */
    private record Notes(Consumer<String> notes) implements MembershipListener {
        @Override
        public void memberAdded(MembershipEvent event) {
            if (!event.getMember().localMember()) {
                notes.accept("connected to " + Members.address(event.getMember()));
            }
        }

        @Override
        public void memberRemoved(MembershipEvent event) {
            notes.accept(Members.address(event.getMember()) + " left the search");
        }
    }
}
