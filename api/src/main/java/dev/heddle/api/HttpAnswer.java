package dev.heddle.api;

/**
 * The answer of an application's HTTP server to a client.
 *
 * @param status the status code, such as 200
 * @param body the body as text
 */
public record HttpAnswer(int status, String body) {
    @Override
    public String toString() {
        return body.isEmpty() ? String.valueOf(status) : status + " " + body;
    }
}
