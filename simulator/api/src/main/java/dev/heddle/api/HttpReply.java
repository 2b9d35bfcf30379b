package dev.heddle.api;

import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP response.
 *
 * @param status the status code, such as 200
 * @param body the body as text
 * @param headers the header values by case-insensitive name; empty for the reply to a command, except for the
 *     {@code Location} of a reply to a request from a file
 */
public record HttpReply(int status, String body, Map<String, String> headers) {
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int SERVER_ERROR = 500;

    public HttpReply {
        Map<String, String> copy = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        copy.putAll(headers);
        headers = Collections.unmodifiableMap(copy);
    }

    /** Creates a response without headers. */
    public HttpReply(int status, String body) {
        this(status, body, Map.of());
    }

    /** Returns true for a status from 200 to 299. */
    public boolean isSuccess() {
        return status / 100 == 2;
    }

    /**
     * Returns a value from a JSON body: a string, a number, a boolean, a list, a map, or null.
     *
     * @param path the names and indexes that lead to the value, as in {@code json("items", 0, "id")}
     * @throws AssertionError if the body is not JSON, or has no such value
     */
    public @Nullable Object json(Object... path) {
        return JsonBodies.read(body, path);
    }

    /**
     * Returns this response if it has the expected status. The request then counts as a success, even with a 404.
     *
     * @throws IOException if the status is instead 429, or 500 or above, which a fault can cause
     * @throws AssertionError if it has any other status
     */
    public HttpReply expect(int wanted) throws IOException {
        if (status == wanted) {
            ExpectedStatus.report(this);
            return this;
        }
        String problem = "expected status " + wanted + ", but got " + this;
        if (status == TOO_MANY_REQUESTS || status >= SERVER_ERROR) {
            throw new IOException(problem);
        }
        throw new AssertionError(problem);
    }

    @Override
    public String toString() {
        return body.isEmpty() ? String.valueOf(status) : status + " " + body;
    }
}
