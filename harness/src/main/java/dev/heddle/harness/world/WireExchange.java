package dev.heddle.harness.world;

import dev.heddle.harness.invariant.Reply;
import java.util.Optional;

/**
 * An HTTP request of a session and the status of its response, as seen on their connection.
 *
 * @param request the method and the target
 * @param status {@link Reply#NO_STATUS} if the request has only been sent
 */
public record WireExchange(String request, int status, boolean sentInRecovery) {
    public WireExchange withStatus(int responded) {
        return new WireExchange(request, responded, sentInRecovery);
    }

    public Optional<Reply> reply() {
        if (status == Reply.NO_STATUS) {
            return Optional.empty();
        }
        return Optional.of(new Reply("HTTP " + status, status, status >= 500, status));
    }
}
