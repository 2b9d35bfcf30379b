package dev.heddle.harness.world.call;

import dev.heddle.harness.world.delivery.Packet;
import dev.heddle.harness.world.host.Impairment;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The calls on a connection that no service decodes. The server's next write counts as the reply. */
public final class ConnectionCalls {
    /** The types of TLS records, and the version byte that follows them (RFC 8446, section 5.1). */
    private static final byte TLS_HANDSHAKE = 22;
    private static final byte TLS_DATA = 23;
    private static final byte TLS_MAJOR = 3;

    /** The length of a padded TLS 1.3 alert, such as the one that closes a connection. It looks like data. */
    private static final int TLS_ALERT_BYTES = 40;

    private final List<Call> unanswered = new ArrayList<>();
    private boolean http;
    private boolean tls;

    /** True for encrypted requests to an HTTP service, which labels its responses. */
    private boolean labeled;

    /**
     * Reports a client's write, if it begins a call.
     *
     * @param requestLine the HTTP request that the data starts, or null
     */
    public void clientWrites(Packet packet, byte[] data, @Nullable String requestLine,
            Function<CallPurpose, Call> reporter) {
        http |= requestLine != null;
        tls |= !http && data.length > 1 && data[0] == TLS_HANDSHAKE && data[1] == TLS_MAJOR;
        labeled |= tls && packet.isSubjectTo(Impairment.ERROR_BEFORE);
        if (requestLine != null) {
            unanswered.add(reporter.apply(CallPurpose.of(requestLine)));
        } else if (!http && !tls) {
            unanswered.add(reporter.apply(new CallPurpose("write to a socket", CallPurpose.Consequence.TENTATIVE)));
        } else if (tls && beginsEncryptedCall(data)) {
            unanswered.add(reporter.apply(CallPurpose.ENCRYPTED));
        }
    }

    private boolean beginsEncryptedCall(byte[] data) {
        boolean isApplicationData = data[0] == TLS_DATA && data.length > TLS_ALERT_BYTES;
        boolean continuesRequest = labeled && !unanswered.isEmpty();
        return isApplicationData && !continuesRequest;
    }

    /** Reports a server's write as the reply to the requests that have arrived, unless it is part of a handshake. */
    public void serverWrites(Packet packet, boolean hasLabel) {
        if (labeled && !hasLabel) {
            return;
        }
        while (!unanswered.isEmpty() && hasArrived(unanswered.get(0))) {
            unanswered.remove(0).answeredBy(packet);
        }
    }

    private static boolean hasArrived(Call call) {
        Packet request = (Packet) Objects.requireNonNull(call.request()).step();
        return request.channel() == null;
    }
}
