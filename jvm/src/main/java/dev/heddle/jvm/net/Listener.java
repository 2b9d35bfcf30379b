package dev.heddle.jvm.net;

import dev.heddle.harness.delivery.Node;
import java.net.InetSocketAddress;
import java.util.function.Consumer;

/**
 * A port that accepts connections.
 *
 * @param accepts receives the listener's end of each new connection
 */
record Listener(Node node, InetSocketAddress address, Consumer<Connection> accepts) {

    boolean isWildcard() {
        return address.getAddress().isAnyLocalAddress();
    }
}
