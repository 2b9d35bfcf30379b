package dev.heddle.harness.world;

import dev.heddle.harness.invariant.Reply;

/**
 * An HTTP request of a session and the status of its response, as seen on their connection.
 *
 * @param request the method and the target
 */
public record WireExchange(String request, int status) {
    public Reply reply() {
        return new Reply("HTTP " + status, status, status >= 500, status);
    }
}
