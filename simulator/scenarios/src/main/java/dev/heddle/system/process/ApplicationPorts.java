package dev.heddle.system.process;

import dev.heddle.system.client.EntryPoints;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The ports of the application's running processes. */
record ApplicationPorts(Supplier<Stream<ProcessHost>> hosts) implements EntryPoints {
    /** The time limits for a process to open a port, before and after the application has opened its first port. */
    private static final long FIRST_PORT_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long OWN_PORT_NANOS = TimeUnit.SECONDS.toNanos(10);

    @Override
    public boolean areStarting() {
        long patienceNanos = open().isEmpty() ? FIRST_PORT_NANOS : OWN_PORT_NANOS;
        return hosts.get().anyMatch(host -> host.process().node().incarnation() == 1
                && host.serverPorts().isEmpty() && host.process().uptimeNanos() < patienceNanos);
    }

    @Override
    public boolean mayOpenMorePorts() {
        return hosts.get().anyMatch(host -> host.process().uptimeNanos() < FIRST_PORT_NANOS);
    }

    @Override
    public List<InetSocketAddress> open() {
        return hosts.get().flatMap(host -> host.serverPorts().stream()
                .map(port -> InetSocketAddress.createUnresolved(host.process().node().name(), port))).toList();
    }
}
