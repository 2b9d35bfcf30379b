package dev.heddle.jvm.net;

import dev.heddle.harness.invariant.coverage.NetworkBehavior.Protocol;
import dev.heddle.harness.schedule.event.TimerKind;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.delivery.EnvironmentTimer;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.host.NetworkHost.DnsFailure;
import dev.heddle.harness.world.log.Note;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The name server of one node. It serves the JDK's resolver, and libraries that speak DNS (RFC 1035). */
public record NameServer(Port port, Hosts hosts, Node client) {
    static final int PORT = 53;

    /** The time after which the glibc resolver retries a query. */
    private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** The number of queries after which the glibc resolver gives up. */
    private static final int ATTEMPTS = 2;
    private static final long STALE_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int TTL_SECONDS = 30;

    private static final int HEADER_BYTES = 12;
    /** The flags of a response to a recursive query, and the codes that are added to them. */
    private static final int RESPONSE = 0x8180;
    private static final int NO_ERROR = 0;
    private static final int SERVER_FAILURE = 2;
    private static final int NO_SUCH_NAME = 3;
    private static final short TYPE_A = 1;
    private static final short CLASS_INTERNET = 1;
    private static final short POINTER_TO_QUESTION = (short) (0xC000 | HEADER_BYTES);
    private static final int RECORD_BYTES = 16;

    /**
     * The result of a lookup.
     *
     * @param address null if the server has failed, or the name does not exist
     * @param nanos the simulated time that the lookup takes
     */
    public record Lookup(InetAddress address, boolean failed, long nanos) {}

    public Lookup lookUp(String name) {
        DnsFailure failure = client.host().looksUp(port.nowNanos());
        boolean failed = failure == DnsFailure.FAILS || failure == DnsFailure.TIMEOUT;
        InetAddress address = failed ? null : resolve(name, failure);
        if (failed) {
            port.log().notes().add(Note.Kind.LOSS, Clause.of("cannot look up %s", name), "");
        } else if (address != null) {
            port.remark(Protocol.DNS.remark());
        }
        int lostQueries = lostQueries(failure);
        if (lostQueries > 0) {
            long answerNanos = port.nowNanos() + lostQueries * SLOW_NANOS;
            port.marks().addAftereffect(() -> port.nowNanos() < answerNanos);
        }
        return new Lookup(address, failed, lostQueries * SLOW_NANOS);
    }

    private InetAddress resolve(String name, DnsFailure failure) {
        if (failure == DnsFailure.STALE) {
            return hosts.resolve(name, port.nowNanos() - STALE_NANOS);
        }
        return hosts.resolve(name);
    }

    private static int lostQueries(DnsFailure failure) {
        if (failure == DnsFailure.TIMEOUT) {
            return ATTEMPTS;
        }
        return failure == DnsFailure.SLOW ? 1 : 0;
    }

    /** Responds to a query in a later step. Ignores anything that is not a query. */
    void answer(byte[] query, Consumer<byte[]> reply) {
        StringJoiner name = new StringJoiner(".");
        int end = HEADER_BYTES;
        for (; end < query.length && query[end] > 0 && end + query[end] < query.length; end += 1 + query[end]) {
            name.add(new String(query, end + 1, query[end], StandardCharsets.US_ASCII));
        }
        int questionEnd = end + 1 + 2 * Short.BYTES;
        if (questionEnd <= query.length) {
            Lookup lookup = lookUp(name.toString());
            byte[] response = response(ByteBuffer.wrap(query, 0, questionEnd), lookup);
            port.arm(new EnvironmentTimer(client, TimerKind.DNS.label(), port.nowNanos() + lookup.nanos,
                    () -> reply.accept(response)));
        }
    }

    private static int responseCode(Lookup lookup) {
        if (lookup.failed) {
            return SERVER_FAILURE;
        }
        return lookup.address == null ? NO_SUCH_NAME : NO_ERROR;
    }

    private static byte[] response(ByteBuffer query, Lookup lookup) {
        boolean found = lookup.address != null && query.getShort(query.limit() - 2 * Short.BYTES) == TYPE_A;
        int code = responseCode(lookup);
        ByteBuffer response = ByteBuffer.allocate(query.limit() + (found ? RECORD_BYTES : 0))
                .putShort(query.getShort(0)).putShort((short) (RESPONSE | code))
                .putShort((short) 1).putShort((short) (found ? 1 : 0)).putInt(0).put(query.position(HEADER_BYTES));
        if (found) {
            response.putShort(POINTER_TO_QUESTION).putShort(TYPE_A).putShort(CLASS_INTERNET).putInt(TTL_SECONDS)
                    .putShort((short) Integer.BYTES).put(lookup.address.getAddress());
        }
        return response.array();
    }
}
