package dev.heddle.jvm.net;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.nio.channels.SocketChannel;

/** The view of a simulated channel as a {@link Socket}, through which libraries set options and read addresses. */
final class ChannelSocket extends Socket {

    private final SimulatedSocketChannel channel;
    private final SimulatedSocketImpl streams;

    ChannelSocket(SimulatedSocketChannel channel) throws SocketException {
        this(channel, new SimulatedSocketImpl(channel.state()));
    }

    private ChannelSocket(SimulatedSocketChannel channel, SimulatedSocketImpl streams) throws SocketException {
        super(streams);
        this.channel = channel;
        this.streams = streams;
    }

    @Override
    public SocketChannel getChannel() {
        return channel;
    }

    @Override
    public void connect(SocketAddress address, int timeoutMillis) throws IOException {
        streams.connect(address, timeoutMillis);
        channel.finishConnect();
    }

    @Override
    public boolean isBound() {
        return channel.getLocalAddress() != null;
    }

    @Override
    public boolean isConnected() {
        return channel.state().connection != null && channel.state().connection.isEstablished();
    }

    @Override
    public boolean isClosed() {
        return !channel.isOpen();
    }

    @Override
    public InetAddress getInetAddress() {
        return isConnected() ? streams.getInetAddress() : null;
    }

    @Override
    public int getPort() {
        return streams.getPort();
    }

    @Override
    public InetAddress getLocalAddress() {
        return isBound() ? channel.state().local().getAddress() : super.getLocalAddress();
    }

    @Override
    public int getLocalPort() {
        return streams.getLocalPort();
    }

    @Override
    public SocketAddress getLocalSocketAddress() {
        return channel.getLocalAddress();
    }

    @Override
    public InputStream getInputStream() {
        return streams.getInputStream();
    }

    @Override
    public OutputStream getOutputStream() {
        return streams.getOutputStream();
    }

    @Override
    public void shutdownInput() throws IOException {
        channel.shutdownInput();
    }

    @Override
    public void shutdownOutput() throws IOException {
        channel.shutdownOutput();
    }

    @Override
    public boolean isOutputShutdown() {
        return isConnected() && channel.state().connection.hasOutputEnded();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
