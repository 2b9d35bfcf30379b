package dev.heddle.jvm.net;

import java.net.DatagramSocketImpl;
import java.net.ProtocolFamily;
import java.net.SocketException;
import java.net.SocketImpl;
import java.net.SocketImplFactory;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.channels.Pipe;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;
import java.util.function.Supplier;

/** The factory for simulated sockets, channels and selectors. Each belongs to the process that opens it. */
public final class SimulatedSockets extends SelectorProvider implements SocketImplFactory {

    private final Supplier<SocketOwner> caller;

    /** @param caller returns the process of the calling thread */
    public SimulatedSockets(Supplier<SocketOwner> caller) {
        this.caller = caller;
    }

    @Override
    public SocketImpl createSocketImpl() {
        return new SimulatedSocketImpl(new SocketState(caller.get(), false));
    }

    /** Returns the implementation of a new {@link java.net.ServerSocket}. */
    public SocketImpl createServerSocketImpl() {
        return new SimulatedSocketImpl(new SocketState(caller.get(), true));
    }

    /** Returns the implementation of a new {@link java.net.DatagramSocket}. */
    public DatagramSocketImpl createDatagramSocketImpl() {
        DatagramState state = new DatagramState(caller.get());
        // Unlike a channel, a socket may broadcast by default.
        state.options.set(StandardSocketOptions.SO_BROADCAST, true);
        return new SimulatedDatagramImpl(state);
    }

    /** Returns true for a result of {@link #createDatagramSocketImpl} that has been closed. */
    public static boolean isClosed(Object impl) {
        return impl instanceof SimulatedDatagramImpl simulated && simulated.isClosed();
    }

    @Override
    public AbstractSelector openSelector() {
        return new SimulatedSelector(this, caller.get().newWaitQueue());
    }

    @Override
    public ServerSocketChannel openServerSocketChannel() {
        return new SimulatedServerChannel(this, new SocketState(caller.get(), true));
    }

    @Override
    public ServerSocketChannel openServerSocketChannel(ProtocolFamily family) throws SocketException {
        requireTcp(family);
        return openServerSocketChannel();
    }

    @Override
    public SocketChannel openSocketChannel() {
        return new SimulatedSocketChannel(this, new SocketState(caller.get(), false));
    }

    @Override
    public SocketChannel openSocketChannel(ProtocolFamily family) throws SocketException {
        requireTcp(family);
        return openSocketChannel();
    }

    private void requireTcp(ProtocolFamily family) throws SocketException {
        if (family == StandardProtocolFamily.UNIX) {
            throw caller.get().refuse(SocketOwner.OTHER_SOCKET);
        }
    }

    @Override
    public DatagramChannel openDatagramChannel() {
        return new SimulatedDatagramChannel(this, new DatagramState(caller.get()));
    }

    @Override
    public DatagramChannel openDatagramChannel(ProtocolFamily family) {
        return openDatagramChannel();
    }

    @Override
    public Pipe openPipe() throws SocketException {
        throw caller.get().refuse("opened a pipe");
    }
}
