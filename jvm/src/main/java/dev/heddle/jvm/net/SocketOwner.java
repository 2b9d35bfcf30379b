package dev.heddle.jvm.net;

import dev.heddle.harness.delivery.Node;
import java.net.InetSocketAddress;

/** The process that opens a socket. */
public interface SocketOwner {
    /** The action that is reported when a process opens an unsupported socket. */
    String OTHER_SOCKET = "opened a socket that is asynchronous or not TCP";

    TcpNetwork network();

    Node node();

    WaitQueue newWaitQueue();

    /** Called when the process connects to an address that {@linkplain TcpNetwork#mayBeReal may be real}. */
    void unknown(InetSocketAddress address);

    /** Reports an action that is not simulated, such as "opened a pipe", and returns the error to throw. */
    Error refuse(String action);
}
