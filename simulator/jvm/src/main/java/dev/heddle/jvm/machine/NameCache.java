package dev.heddle.jvm.machine;

import dev.heddle.jvm.net.NameServer;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.thread.WaitingThreads;
import java.net.InetAddress;
import java.security.Security;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The JDK's host name cache, for one process and in simulated time. It reads its settings at the first lookup. */
final class NameCache {
    private static final int DEFAULT_SECONDS = 30;

    private record Entry(NameServer.Lookup lookup, long expiryNanos) {}

    private final SimulatedProcess process;
    private final Map<String, Entry> entries = new HashMap<>();
    private final long positiveSeconds = seconds("networkaddress.cache.ttl", "sun.net.inetaddr.ttl", DEFAULT_SECONDS);
    private final long negativeSeconds =
            seconds("networkaddress.cache.negative.ttl", "sun.net.inetaddr.negative.ttl", 0);

    NameCache(SimulatedProcess process) {
        this.process = process;
    }

    /** Returns how long entries are kept. A negative value means forever. */
    private static long seconds(String securityProperty, String systemProperty, int unset) {
        return Stream.of(Security.getProperty(securityProperty), System.getProperty(systemProperty))
                .filter(Objects::nonNull).map(String::strip).filter(value -> value.matches("-?[0-9]{1,9}"))
                .mapToInt(Integer::parseInt).findFirst().orElse(unset);
    }

    /** Returns the result of a lookup. Suspends the calling thread if the name server is slow. */
    NameServer.Lookup lookUp(String name) {
        Entry known = entries.get(name);
        if (known != null && process.uptimeNanos() < known.expiryNanos) {
            return known.lookup;
        }
        NameServer.Lookup lookup =
                new NameServer(process.jvm().port(), process.jvm().tcp().hosts(), process.node()).lookUp(name);
        waitUninterruptibly(lookup.nanos());
        InetAddress address = lookup.address();
        long seconds = address == null ? negativeSeconds : positiveSeconds;
        // Do not cache unknown names: a node may register the name later, whereas in a real deployment it would exist
        // from the start.
        if (address != null || lookup.failed()) {
            entries.put(name, new Entry(lookup,
                    seconds < 0 ? Long.MAX_VALUE : process.uptimeNanos() + TimeUnit.SECONDS.toNanos(seconds)));
        }
        return lookup;
    }

    private void waitUninterruptibly(long nanos) {
        boolean interrupted = false;
        for (long endNanos = process.uptimeNanos() + nanos; process.uptimeNanos() < endNanos;) {
            interrupted |= Thread.interrupted();
            new WaitingThreads().await(() -> false, endNanos - process.uptimeNanos());
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
