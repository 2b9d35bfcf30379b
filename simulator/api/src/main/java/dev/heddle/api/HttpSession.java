package dev.heddle.api;

import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP client of a {@link Session}. It keeps cookies, opens a connection for each request, and neither retries nor
 * follows redirects. Properties see each request as a command such as {@code POST /orders {"item":7}}, together with
 * its {@link HttpReply}.
 */
public interface HttpSession {
    /** Sets a header for all later requests, and returns this client. */
    HttpSession header(String name, String value);

    /** Sets the connect and read timeout in simulated time (30 seconds by default), and returns this client. */
    HttpSession timeout(Duration limit);

    /**
     * Sends a request, and waits for its response.
     *
     * @param path starts with a slash, and may include a query string
     * @param body a string, which is sent as is; any other object, which is sent as JSON; or null for none
     * @throws IOException if the connection fails or times out
     */
    default HttpReply send(String method, String path, @Nullable Object body) throws IOException {
        if (body == null) {
            return sendText(method, path, "");
        }
        return sendText(method, path, body instanceof String text ? text : JsonBodies.write(body));
    }

    /** Sends a request whose body, which may be empty, is not converted; see {@link #send}. */
    HttpReply sendText(String method, String path, String body) throws IOException;

    default HttpReply get(String path) throws IOException {
        return send("GET", path, null);
    }

    default HttpReply post(String path) throws IOException {
        return send("POST", path, null);
    }

    default HttpReply post(String path, Object body) throws IOException {
        return send("POST", path, body);
    }

    default HttpReply put(String path, Object body) throws IOException {
        return send("PUT", path, body);
    }

    default HttpReply delete(String path) throws IOException {
        return send("DELETE", path, null);
    }
}
