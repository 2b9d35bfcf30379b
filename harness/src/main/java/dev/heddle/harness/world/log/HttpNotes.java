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
import org.jspecify.annotations.Nullable;

/** The notes about the HTTP exchanges on one connection. */
public final class HttpNotes {
    private static final Pattern REQUEST = Pattern.compile("([A-Z]+ \\S+) HTTP/1\\.[01]\r");
    /** Matches a status line, unless it is that of an interim response such as "100 Continue". */
    private static final Pattern RESPONSE = Pattern.compile("HTTP/1\\.[01] (?!10[023])(\\d{3})");
    private static final Pattern CHUNK_SIZE = Pattern.compile("(^|\r\n)\\p{XDigit}+\r\n");
    private static final Pattern BINARY = Pattern.compile("[\\p{Cntrl}\\uFFFD]");
    private static final int MAX_BYTES = 4_096;
    private static final int MAX_BODY_LENGTH = 80;
    private static final String START_OF_WORD = "(?<![^\\s,;])";
    private static final String LONG_WORD = "[^\\s,;]{8}";
    /** An ordinary word and a number at the end of a text, such as "conflict 2". */
    private static final String FINAL_WORD_AND_NUMBER = "\\p{L}\\p{Ll}{7,11} \\d{1,7}$";
    /** Matches text that may be a token, which masking would miss without a key. */
    private static final Pattern TOKEN =
            Pattern.compile(START_OF_WORD + "(?!" + FINAL_WORD_AND_NUMBER + ")" + LONG_WORD);
    private static final String START_OF_INTERIM_RESPONSE = "HTTP/1.1 1";
    private static final int FIRST_ERROR = 400;
    private static final int SWITCHING_PROTOCOLS = 101;
    private static final String END_OF_HEAD = "\r\n\r\n";

    private final StepNotes notes;
    private final List<String> unanswered = new ArrayList<>();
    /** The requests whose responses are in transit. */
    private final List<String> answered = new ArrayList<>();
    /** The beginning of the last response, or null. Many servers write the head and the body separately. */
    private @Nullable StringBuilder response;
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
        // The body of an error explains the error, and rarely hands out a token.
        String excerpt = status >= FIRST_ERROR ? excerpt(body) : excerptUnlessToken(body);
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

    /** Returns the beginning of a body, or an empty string if it is binary. */
    private static String excerpt(String body) {
        String text = Excerpt.of(Secrets.mask(body).strip().replaceAll("\\s+", " "), MAX_BODY_LENGTH);
        return BINARY.matcher(text).find() ? "" : text;
    }

    /** Returns the beginning of a body, or an empty string if it is binary or may be a secret. */
    static String excerptUnlessToken(String body) {
        // In a JSON object, each value has a key by which masking recognizes a secret.
        boolean mayBeToken = !body.startsWith("{") && TOKEN.matcher(body).find();
        return mayBeToken ? "" : excerpt(body);
    }

    /**
     * Records the request that the data begins or continues.
     *
     * @param immediate true if the data is delivered without a network step, so that nothing else records it
     */
    public void clientSends(byte[] data, String server, boolean immediate) {
        if (webSocket.isPresent()) {
            noteFrames(webSocket.get().fromClient.read(data), server);
            return;
        }
        String text = beginning(data);
        Matcher line = REQUEST.matcher(text);
        if (line.lookingAt()) {
            String request = Excerpt.ofValue(line.group(1));
            if (immediate) {
                notes.add(Note.Kind.EVENT, Clause.send(request, server), "");
            }
            awaitResponse(request);
            String body = body(text);
            awaitsBody = body.isEmpty() && text.endsWith(END_OF_HEAD);
            noteRequestBody(body);
        } else if (awaitsBody) {
            awaitsBody = false;
            noteRequestBody(text);
        }
    }

    private void awaitResponse(String request) {
        if (unanswered.isEmpty()) {
            // The last response is complete, so the server's next write begins a new one.
            response = null;
        }
        unanswered.add(request);
        isHttp = true;
        notes.expect(this, request, Clause.of("never gets a response to %s", request), notes.site());
    }

    private void noteRequestBody(String body) {
        if (excerptUnlessToken(body).isBlank()) {
            return;
        }
        String shown = excerptUnlessToken(Excerpt.withoutTokens(body));
        notes.add(Note.Kind.ACTION, Clause.of("writes the body %s", shown), "");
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
            int status = Integer.parseInt(line.group(1));
            beginResponse(status, text);
            if (status == SWITCHING_PROTOCOLS) {
                upgrade(data, text, client);
            }
            return;
        }
        if (response != null) {
            if (response.length() < MAX_BYTES) {
                response.append(text);
            }
            return;
        }
        if (!unanswered.isEmpty() && !text.startsWith(START_OF_INTERIM_RESPONSE)) {
            // The server may write its status line in pieces.
            answered.add(unanswered.remove(0));
        }
    }

    private void beginResponse(int status, String text) {
        String request = unanswered.remove(0);
        answered.add(request);
        // Later writes append to this builder before the note is rendered. The field may hold another one by then.
        StringBuilder written = new StringBuilder(text);
        response = written;
        Note.Site site = notes.site();
        notes.addLazily(() -> response(request, status, body(written.toString()), site));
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

    /** Returns the body of a request or a response, or an empty string if its head is incomplete. */
    private static String body(String message) {
        int endOfHead = message.indexOf(END_OF_HEAD);
        if (endOfHead < 0) {
            return "";
        }
        String body = message.substring(endOfHead + END_OF_HEAD.length());
        boolean isChunked = message.substring(0, endOfHead).contains("chunked");
        return isChunked ? CHUNK_SIZE.matcher(body).replaceAll("") : body;
    }
}
