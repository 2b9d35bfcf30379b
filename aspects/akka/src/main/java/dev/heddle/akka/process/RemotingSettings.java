package dev.heddle.akka.process;

import akka.actor.ActorPath;
import akka.actor.AddressFromURIString;
import akka.remote.artery.ArterySettings;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.heddle.akka.internal.Conversions;
import dev.heddle.system.cluster.SystemAddress;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The Akka remoting settings, for Artery or the classic transport. */
final class RemotingSettings {
    /** The total backoff in units of the first one: Artery reconnects three times, doubling it each time. */
    private static final int BACKOFFS = 1 + 2 + 4;

    /** The settings with which Pekko joins a cluster of its predecessor. */
    private static final String PROTOCOL = "protocol-name";
    private static final String ACCEPTED_PROTOCOLS = "accept-protocol-names";

    private static final String LARGE_DESTINATIONS = "artery.large-message-destinations";

    private final Config library;
    private final Config remote;
    private final boolean artery;

    /** @param config the complete configuration of an actor system */
    RemotingSettings(Config config) {
        library = config.getConfig("akka");
        remote = library.hasPath("remote.artery.enabled") ? library.getConfig("remote") : null;
        artery = remote != null && remote.getBoolean("artery.enabled");
    }

    /** Returns false if the actor system is local. */
    boolean isEnabled() {
        return remote != null && library.getString("actor.provider").matches("(?i).*(remote|cluster).*");
    }

    /** Returns false for the classic transport. */
    boolean isArtery() {
        return artery;
    }

    /** Returns true if management commands can cut Artery's links. */
    boolean isTestMode() {
        return artery && remote.getBoolean("artery.advanced.test-mode");
    }

    boolean usesAeron() {
        return artery && remote.getString("artery.transport").equalsIgnoreCase("aeron-udp");
    }

    boolean isClustered() {
        return library.getString("actor.provider").matches("(?i).*cluster.*");
    }

    /** Returns the configured address. Its host is empty if the machine's default is used, and its port may be 0. */
    SystemAddress address(String systemName) {
        Config own = remote.getConfig(artery ? "artery.canonical" : "classic.netty.tcp");
        String host = own.getString("hostname");
        String protocol = remote.hasPath(PROTOCOL) ? remote.getString(PROTOCOL) : "akka";
        return new SystemAddress(scheme(protocol), systemName, host.startsWith("<") ? "" : host, own.getInt("port"));
    }

    /** Returns the URI schemes of the addresses that the system sends messages to. */
    List<String> acceptedSchemes() {
        // Classic remoting has a transport only for its own scheme.
        return artery && remote.hasPath(ACCEPTED_PROTOCOLS)
                ? remote.getStringList(ACCEPTED_PROTOCOLS)
                : List.of(address("").protocol());
    }

    private String scheme(String protocol) {
        return artery ? protocol : protocol + ".tcp";
    }

    /** Returns the settings that give an actor system an address. */
    Config with(SystemAddress address) {
        String own = "{ hostname = \"" + address.host() + "\", port = " + address.port() + " }";
        return ConfigFactory.parseString("akka { remote." + (artery
                ? "artery { canonical " + own + ", bind { hostname = \"\", port = \"\" } }"
                : "classic.netty.tcp " + own) + " }");
    }

    /** Returns the addresses of the cluster's seed nodes; none if there is no cluster. */
    List<SystemAddress> seedNodes() {
        return library.hasPath("cluster.seed-nodes")
                ? library.getStringList("cluster.seed-nodes").stream().map(AddressFromURIString::parse)
                        .map(Conversions::shared).toList()
                : List.of();
    }

    /** Returns a function that maps a recipient to its maximum message size in bytes. */
    ToLongFunction<ActorPath> frameBytes() {
        long ordinary = remote.getBytes((artery ? "artery.advanced" : "classic.netty.tcp") + ".maximum-frame-size");
        long large = remote.getBytes("artery.advanced.maximum-large-frame-size");
        Predicate<ActorPath> isLarge = largeDestinations();
        return to -> isLarge.test(to) ? large : ordinary;
    }

    boolean hasLargeDestinations() {
        return artery && !remote.getStringList(LARGE_DESTINATIONS).isEmpty();
    }

    /** Returns a test for the recipients whose messages use the stream for large messages. */
    Predicate<ActorPath> largeDestinations() {
        if (!hasLargeDestinations()) {
            return to -> false;
        }
        List<Pattern> paths = remote.getStringList(LARGE_DESTINATIONS).stream()
                .map(path -> Pattern.compile(("\\Q" + path).replace("**", "\\E.+\\Q").replace("*", "\\E[^/]+\\Q")))
                .toList();
        return to -> paths.stream().anyMatch(path -> path.matcher(to.toStringWithoutAddress()).matches());
    }

    boolean hasSeveralInboundLanes() {
        return artery && remote.getInt("artery.advanced.inbound-lanes") > 1;
    }

    boolean hasSeveralOutboundLanes() {
        return artery && remote.getInt("artery.advanced.outbound-lanes") > 1;
    }

    /** Returns the capacity of the outbound message queue for each remote system. */
    int queueSize() {
        return artery ? remote.getInt("artery.advanced.outbound-message-queue-size") : Integer.MAX_VALUE;
    }

    /** Returns the maximum number of unacknowledged system messages per remote system. */
    int systemMessageBufferSize() {
        return artery ? remote.getInt("artery.advanced.system-message-buffer-size") : Integer.MAX_VALUE;
    }

    /** Returns how long Artery keeps a message if the peer does not respond to the handshake. */
    Duration handshakeTimeout() {
        return remote.getDuration("artery.advanced.handshake-timeout");
    }

    /** Returns how long Artery keeps a message if the peer's port refuses every connection. */
    Duration reconnectTimeout() {
        Duration backoff = remote.getDuration("artery.advanced.outbound-restart-backoff");
        // Each connection attempt waits for the next handshake request. Artery counts only attempts that fail within
        // the backoff.
        boolean counted = backoff.compareTo(remote.getDuration("artery.advanced.handshake-retry-interval")) >= 0;
        Duration pauses = backoff.multipliedBy(BACKOFFS);
        return counted && pauses.compareTo(handshakeTimeout()) < 0 ? pauses : handshakeTimeout();
    }

    /** Returns how long Artery keeps accepting messages from a system that has announced its shutdown. */
    Duration shutdownFlushTimeout() {
        return remote.getDuration("artery.advanced.shutdown-flush-timeout");
    }

    /** Returns true if a death watch notification is held back until earlier messages have arrived. */
    boolean flushesBeforeDeathWatch() {
        String timeout = "artery.advanced.death-watch-notification-flush-timeout";
        return remote.hasPath(timeout) && !remote.getString(timeout).equals("off")
                && !remote.getDuration(timeout).isZero();
    }

    /** Returns true if a node that has left gracefully is notified of its quarantine when it sends a message. */
    boolean propagatesHarmlessQuarantine() {
        // Only newer versions of Pekko read the setting.
        return Stream.of(ArterySettings.class.getMethods())
                .noneMatch(method -> method.getName().equals("PropagateHarmlessQuarantineEvents"))
                || remote.getBoolean("artery.propagate-harmless-quarantine-events");
    }
}
