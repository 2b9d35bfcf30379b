package dev.heddle.harness.world.log;

import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.Excerpt;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The notes about the HTTP exchanges on one connection. */
public final class HttpNotes {
    private static final Pattern REQUEST = Pattern.compile("([A-Z]+ \\S+) HTTP/1\\.[01]\r");
    /** Matches a status line, unless it is that of an interim response such as "100 Continue". */
    private static final Pattern RESPONSE = Pattern.compile("HTTP/1\\.[01] (?!10[023])(\\d{3})");
    private static final Pattern CHUNK_SIZE = Pattern.compile("(^|\r\n)\\p{XDigit}+\r\n");
    private static final Pattern BINARY = Pattern.compile("[\\p{Cntrl}\\uFFFD]");
    private static final int MAX_BYTES = 4_096;
    private static final int MAX_BODY_LENGTH = 80;
    /** Matches text that may be a token, which masking would miss without a key. "conflict 2" does not match. */
    private static final Pattern TOKEN = Pattern.compile("(?<![^\\s,;])(?!\\p{L}\\p{Ll}{7,11} \\d{1,7}$)[^\\s,;]{8}");
    private static final int FIRST_ERROR = 400;
    private static final int SWITCHING_PROTOCOLS = 101;
    private static final String END_OF_HEAD = "\r\n\r\n";

    private final StepNotes notes;
    private final List<String> unanswered = new ArrayList<>();
    /** The requests whose responses are in transit. */
    private final List<String> answered = new ArrayList<>();
    /** The beginning of the last response, or null. Many servers write the head and the body separately. */
    private StringBuilder response;
    private boolean isHttp;
    /** True if the client has written only the head of a request. */
    private boolean awaitsBody;

    /** The frames in each direction, once the connection has become a WebSocket. */
    private Optional<WebSocket> webSocket = Optional.empty();

    private record WebSocket(WebSocketFrames fromClient, WebSocketFrames fromServer) {}

    public HttpNotes(StepNotes notes) {
        this.notes = notes;
    }

    /** Returns the note about a server's response to a request such as {@code GET /orders}. */
    public static Note response(String request, int status, String body, Note.Site site) {
        String excerpt = excerpt(body, status >= FIRST_ERROR);
        return new Note(status < FIRST_ERROR ? Note.Kind.EVENT : Note.Kind.SETBACK,
                Clause.of(Clause.Type.HTTP_RESPONSE, "responds to %s with HTTP %s%s", request, status,
                        excerpt.isEmpty() ? "" : Clause.of(" (%s)", excerpt)),
                "", site);
    }

    /** Returns true for the note about a response with a status of 500 or above. */
    public static boolean isServerError(Note note) {
        return note.clause().is(Clause.Type.HTTP_RESPONSE)
                && note.clause().values().stream().anyMatch(value -> value.matches("5\\d\\d"));
    }

    /** Returns the beginning of a body, or an empty string if it is binary or may be a secret. */
    static String excerpt(String body, boolean ofError) {
        String text = Excerpt.of(Secrets.mask(body).strip().replaceAll("\\s+", " "), MAX_BODY_LENGTH);
        boolean safe = ofError || body.startsWith("{") || !TOKEN.matcher(body).find();
        return safe && !BINARY.matcher(text).find() ? text : "";
    }

    /** @param immediate true if no segment shows the request */
    public void clientSends(byte[] data, String server, boolean immediate) {
        if (webSocket.isPresent()) {
            noteFrames(webSocket.get().fromClient.read(data), server);
            return;
        }
        Matcher line = REQUEST.matcher(beginning(data));
        if (line.lookingAt()) {
            String request = Excerpt.ofValue(line.group(1));
            response = unanswered.isEmpty() ? null : response;
            unanswered.add(request);
            isHttp = true;
            if (immediate) {
                notes.add(Note.Kind.EVENT, Clause.send(request, server), "");
            }
            notes.expect(this, request, Clause.of("never gets a response to %s", request), notes.site());
        }
        String body = line.lookingAt() ? body(new StringBuilder(beginning(data))) : awaitsBody ? beginning(data) : "";
        awaitsBody = line.lookingAt() && body.isEmpty() && beginning(data).endsWith("\r\n\r\n");
        if (!excerpt(body, false).isBlank()) {
            notes.add(Note.Kind.ACTION, Clause.of("writes the body %s", excerpt(Excerpt.withoutTokens(body), false)),
                    "");
        }
    }

    /** Records the response that the data begins or continues. */
    public void serverSends(byte[] data, String client) {
        if (webSocket.isPresent()) {
            noteFrames(webSocket.get().fromServer.read(data), client);
            return;
        }
        String text = beginning(data);
        Matcher line = RESPONSE.matcher(text);
        if (!unanswered.isEmpty() && line.lookingAt()) {
            String request = unanswered.remove(0);
            answered.add(request);
            StringBuilder written = new StringBuilder(text);
            response = written;
            Note.Site site = notes.site();
            notes.addLazily(() -> response(request, Integer.parseInt(line.group(1)), body(written), site));
            if (Integer.parseInt(line.group(1)) == SWITCHING_PROTOCOLS) {
                upgrade(data, text, client);
            }
        } else if (response != null && response.length() < MAX_BYTES) {
            response.append(text);
        } else if (response == null && !unanswered.isEmpty() && !text.startsWith("HTTP/1.1 1")) {
            // The server may write its status line in pieces.
            answered.add(unanswered.remove(0));
        }
    }

    /** Begins to read frames, if the response that switches protocols names WebSocket. */
    private void upgrade(byte[] data, String text, String client) {
        int endOfHead = text.indexOf(END_OF_HEAD);
        if (endOfHead >= 0 && text.substring(0, endOfHead).toLowerCase(Locale.ROOT).contains("websocket")) {
            webSocket = Optional.of(new WebSocket(new WebSocketFrames(), new WebSocketFrames()));
            serverSends(Arrays.copyOfRange(data, endOfHead + END_OF_HEAD.length(), data.length), client);
        }
    }

    private void noteFrames(List<Clause> frames, String receiver) {
        frames.forEach(frame -> notes.add(Note.Kind.EVENT, Clause.of("sends %s to %s", frame, receiver), ""));
    }

    /** Returns the method and the target of the request that the data begins, if any. */
    public static Optional<String> requestIn(byte[] data) {
        Matcher line = REQUEST.matcher(beginning(data));
        return line.lookingAt() ? Optional.of(line.group(1)) : Optional.empty();
    }

    /** Returns the status of the final response that the data begins, if any. */
    public static Optional<Integer> statusIn(byte[] data) {
        Matcher line = RESPONSE.matcher(beginning(data));
        return line.lookingAt() ? Optional.of(Integer.valueOf(line.group(1))) : Optional.empty();
    }

    /** Returns true once the client has sent an HTTP request. */
    public boolean isHttp() {
        return isHttp;
    }

    /** Completes the requests that the server has responded to. */
    public void clientReceives() {
        answered.forEach(request -> notes.complete(this, request));
        answered.clear();
    }

    private static String beginning(byte[] data) {
        return new String(data, 0, Math.min(data.length, MAX_BYTES), StandardCharsets.UTF_8);
    }

    private static String body(StringBuilder response) {
        String[] parts = response.toString().split("\r\n\r\n", 2);
        return parts.length < 2 ? ""
                : parts[0].contains("chunked") ? CHUNK_SIZE.matcher(parts[1]).replaceAll("") : parts[1];
    }
}
