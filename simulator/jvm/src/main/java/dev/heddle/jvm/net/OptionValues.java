package dev.heddle.jvm.net;

import static java.net.StandardSocketOptions.IP_MULTICAST_IF;
import static java.net.StandardSocketOptions.IP_MULTICAST_LOOP;
import static java.net.StandardSocketOptions.IP_MULTICAST_TTL;
import static java.net.StandardSocketOptions.IP_TOS;
import static java.net.StandardSocketOptions.SO_BROADCAST;
import static java.net.StandardSocketOptions.SO_KEEPALIVE;
import static java.net.StandardSocketOptions.SO_LINGER;
import static java.net.StandardSocketOptions.SO_RCVBUF;
import static java.net.StandardSocketOptions.SO_REUSEADDR;
import static java.net.StandardSocketOptions.SO_REUSEPORT;
import static java.net.StandardSocketOptions.SO_SNDBUF;
import static java.net.StandardSocketOptions.TCP_NODELAY;
import static jdk.net.ExtendedSocketOptions.TCP_KEEPCOUNT;
import static jdk.net.ExtendedSocketOptions.TCP_KEEPIDLE;
import static jdk.net.ExtendedSocketOptions.TCP_KEEPINTERVAL;
import static jdk.net.ExtendedSocketOptions.TCP_QUICKACK;

import java.net.SocketOption;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Socket options with Linux defaults. Those for tuning and routing, such as buffer sizes, have no effect. */
final class OptionValues {
    private static final int BUFFER_BYTES = 65_536;
    private static final int MAX_LINGER_SECONDS = 65_535;

    private final Map<SocketOption<?>, Object> values = new LinkedHashMap<>();

    private OptionValues(boolean listens) {
        values.put(SO_RCVBUF, BUFFER_BYTES);
        values.put(SO_REUSEADDR, listens);
        values.put(SO_REUSEPORT, false);
        values.put(IP_TOS, 0);
    }

    static OptionValues ofUdp() {
        OptionValues options = new OptionValues(false);
        options.values.put(SO_SNDBUF, BUFFER_BYTES);
        options.values.put(SO_BROADCAST, false);
        options.values.put(IP_MULTICAST_IF, null);
        options.values.put(IP_MULTICAST_TTL, 1);
        options.values.put(IP_MULTICAST_LOOP, true);
        return options;
    }

    static OptionValues ofTcp(boolean listens) {
        OptionValues options = new OptionValues(listens);
        Map<SocketOption<?>, Object> values = options.values;
        values.put(TCP_QUICKACK, true);
        values.put(TCP_KEEPIDLE, 7_200);
        values.put(TCP_KEEPINTERVAL, 75);
        values.put(TCP_KEEPCOUNT, 9);
        if (!listens) {
            values.put(SO_SNDBUF, BUFFER_BYTES);
            values.put(SO_LINGER, -1);
            values.put(SO_KEEPALIVE, false);
            values.put(TCP_NODELAY, false);
        }
        return options;
    }

    Set<SocketOption<?>> supported() {
        return Collections.unmodifiableSet(values.keySet());
    }

    <T> T get(SocketOption<T> name) {
        requireSupported(name);
        return name.type().cast(values.get(name));
    }

    /** Sets an option. Invalid values are rejected with the JDK's messages. */
    void set(SocketOption<?> name, Object value) {
        requireSupported(name);
        if (!name.type().isInstance(value)) {
            throw new IllegalArgumentException("Invalid value '" + value + "'");
        } else if ((name == SO_RCVBUF || name == SO_SNDBUF) && (int) value < 0) {
            throw new IllegalArgumentException("Invalid send/receive buffer size");
        } else if (name == IP_TOS && ((int) value < 0 || (int) value > 255)) {
            throw new IllegalArgumentException("Invalid IP_TOS value");
        }
        values.put(name, name == SO_LINGER ? Math.clamp((int) value, -1, MAX_LINGER_SECONDS) : value);
    }

    private void requireSupported(SocketOption<?> name) {
        if (!values.containsKey(name)) {
            throw new UnsupportedOperationException("'" + name.name() + "' not supported");
        }
    }

    /** Copies the options of the listener that accepted this socket. */
    void inherit(OptionValues listener) {
        values.putAll(listener.values);
    }

    /** Returns the schedule of keep-alive probes, or null if the socket sends none. */
    Retransmission.Plan keepAlive() {
        return get(SO_KEEPALIVE)
                ? Retransmission.Plan.ofKeepAlive(get(TCP_KEEPIDLE), get(TCP_KEEPINTERVAL), get(TCP_KEEPCOUNT))
                : null;
    }
}
