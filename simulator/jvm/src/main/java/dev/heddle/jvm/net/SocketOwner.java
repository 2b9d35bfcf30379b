package dev.heddle.jvm.net;

import dev.heddle.harness.world.Census;
import dev.heddle.harness.world.delivery.Node;
import java.net.InetSocketAddress;
import java.net.SocketException;

/** The process that opens a socket. */
public interface SocketOwner {
    /** The action that is reported when a process opens an unsupported socket. */
    String OTHER_SOCKET = "opened an unsupported socket (asynchronous, or neither TCP nor UDP)";

    TcpNetwork network();

    Node node();

    WaitQueue newWaitQueue();

    /** Records a new socket, with the action that closes it if the process ends while its node keeps running. */
    void opened(Runnable close);

    /** Records a new connection, which leaks if it stays open. */
    void connected(Census.Item connection);

    /**
     * Called when the process connects to an address that {@linkplain TcpNetwork#mayBeReal may be real}. Returns true
     * if no node can use that address later.
     */
    boolean unknown(InetSocketAddress address);

    /** Reports an action that is not simulated, such as "opened a pipe", and returns the exception to throw. */
    SocketException refuse(String action);
}
