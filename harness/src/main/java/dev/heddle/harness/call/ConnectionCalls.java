package dev.heddle.harness.call;

import dev.heddle.harness.delivery.Packet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The calls on a connection that no service decodes. The server's next write counts as the reply. */
public final class ConnectionCalls {
    /** The types of TLS records, and the version byte that follows them (RFC 8446, section 5.1). */
    private static final byte TLS_HANDSHAKE = 22;
    private static final byte TLS_DATA = 23;
    private static final byte TLS_MAJOR = 3;

    /** The first encrypted writes may be the end of the handshake, a request's head, and its body. */
    private static final int DISTINCT_ENCRYPTED_WRITES = 3;

    private final List<Call> unanswered = new ArrayList<>();
    private boolean http;
    private boolean tls;
    private int encryptedWrites;

    /**
     * Reports a client's write, if it begins a call.
     *
     * @param requestLine the HTTP request that the data starts, or null
     */
    public void clientWrites(byte[] data, String requestLine, Function<CallPurpose, Call> reporter) {
        http |= requestLine != null;
        tls |= data.length > 1 && data[0] == TLS_HANDSHAKE && data[1] == TLS_MAJOR;
        CallPurpose purpose = http ? Optional.ofNullable(requestLine).map(CallPurpose::of).orElse(null)
                : !tls ? new CallPurpose("write to a socket", CallPurpose.Consequence.TENTATIVE)
                : data[0] != TLS_DATA ? null
                : new CallPurpose("encrypted write #" + Math.min(++encryptedWrites, DISTINCT_ENCRYPTED_WRITES),
                        CallPurpose.Consequence.TENTATIVE);
        if (purpose != null) {
            unanswered.add(reporter.apply(purpose));
        }
    }

    /** Reports a server's write as the reply to the requests that have arrived. */
    public void serverWrites(Packet segment) {
        while (!unanswered.isEmpty() && ((Packet) unanswered.get(0).request().step()).channel() == null) {
            unanswered.remove(0).answeredBy(segment);
        }
    }
}
