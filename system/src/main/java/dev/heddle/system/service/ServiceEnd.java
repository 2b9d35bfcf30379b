package dev.heddle.system.service;

import dev.heddle.api.ServiceContext;
import dev.heddle.jvm.net.Connection;

/** The end of a connection that a service holds. */
record ServiceEnd(Connection connection) implements ServiceContext.Peer {

    @Override
    public void onChange(Runnable listener) {
        connection.onChange(listener);
    }

    @Override
    public byte[] takeBytes() {
        return connection.takeBytes();
    }

    @Override
    public boolean hasInputEnded() {
        return connection.hasInputEnded();
    }

    @Override
    public void writeAll(byte[] bytes) {
        connection.writeAll(bytes);
    }

    @Override
    public void close() {
        connection.close();
    }

    @Override
    public void abort() {
        connection.abort();
    }
}
