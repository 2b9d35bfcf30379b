package dev.heddle.extensions.trials.list;

import dev.heddle.api.HttpReply;
import dev.heddle.harness.inject.command.RequestList;
import dev.heddle.harness.support.random.Mix64;
import dev.heddle.requests.httpfile.ClientVariables;
import dev.heddle.requests.httpfile.FileRequest;
import dev.heddle.requests.httpfile.Resolution;
import dev.heddle.requests.httpfile.ResolvedRequest;
import dev.heddle.system.http.HttpMessage;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The variables and the cookies of the client that sends a request file, in one execution. */
public final class FileClient {
    /** The length below which a unique value is not looked for in outcomes, where it could be any number. */
    private static final int MIN_UNIQUE_LENGTH = 3;

    /** Matches a {@code Set-Cookie} header with an empty value, or with a lifetime that is not positive. */
    private static final Pattern DELETES_COOKIE = Pattern.compile("(?i)[^=]*=(;|$).*|.*max-age=(0|-).*");

    private final ListedFile file;
    private final Instant start;
    private final Map<Integer, Sent> sent = new HashMap<>();
    private final Set<String> uniqueValues = new LinkedHashSet<>();
    private Knowledge knowledge;
    private int generation;

    /** The seed for the next command, if a script has prepared for it. */
    private OptionalLong prepared = OptionalLong.empty();

    /** All that the client has learned from replies. It is immutable, so that it can be saved. */
    private record Knowledge(ClientVariables variables, SortedMap<String, String> cookies) {}

    private static final class Sent {
        final FileRequest request;
        final ResolvedRequest resolved;
        Optional<HttpReply> reply = Optional.empty();

        Sent(FileRequest request, ResolvedRequest resolved) {
            this.request = request;
            this.resolved = resolved;
        }
    }

    /** @param start the wall-clock time at which the execution begins */
    FileClient(ListedFile file, Instant start) {
        this.file = file;
        this.start = start;
        knowledge = nothingKnown();
    }

    private Knowledge nothingKnown() {
        return new Knowledge(ClientVariables.of(file.file(), generation, start), new TreeMap<>());
    }

    boolean canSend(String command) {
        Optional<FileRequest> request = file.find(command);
        if (request.isEmpty()) {
            return true;
        }
        // Neither the seed nor the time decides whether a value is missing.
        return knowledge.variables.resolve(request.get(), 0, start) instanceof ResolvedRequest;
    }

    List<String> bodies() {
        return file.file().requests().stream().map(FileRequest::body).toList();
    }

    void prepare(long valueSeed) {
        prepared = OptionalLong.of(valueSeed);
    }

    /**
     * Fills in the request for a command that is being sent. Returns empty if the file has no such request.
     *
     * @param elapsed the time since the execution began
     */
    public Optional<FileCall> call(String command, int operation, Duration elapsed) {
        OptionalLong scripted = prepared;
        prepared = OptionalLong.empty();
        Optional<FileRequest> found = file.find(command);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        FileRequest request = found.get();
        long seed = Mix64.mix(scripted.orElse(operation), generation);
        Resolution resolution = knowledge.variables.resolve(request, seed, start.plus(elapsed));
        if (!(resolution instanceof ResolvedRequest resolved)) {
            return Optional.of(new FileCall(Optional.empty(), addressOf(request), response -> {}));
        }
        Sent exchange = new Sent(request, completed(resolved, command));
        sent.put(operation, exchange);
        resolved.uniqueValues().stream().filter(value -> value.length() >= MIN_UNIQUE_LENGTH)
                .forEach(uniqueValues::add);
        return Optional.of(new FileCall(Optional.of(exchange.resolved), addressOf(request), response -> {
            exchange.reply =
                    Optional.of(new HttpReply(Integer.parseInt(response.word(1)), response.text(), response.headers()));
            // A script decides for itself which replies to capture.
            if (scripted.isEmpty()) {
                capture(operation);
            }
        }));
    }

    /** Adds the cookies to a request, and the body that its command names. */
    private ResolvedRequest completed(ResolvedRequest request, String command) {
        Map<String, String> headers = HttpMessage.newHeaders();
        headers.putAll(request.headers());
        if (!knowledge.cookies.isEmpty()) {
            headers.putIfAbsent("Cookie", String.join("; ", knowledge.cookies.values()));
        }
        String body = RequestList.bodyIn(command).orElse(request.body());
        return new ResolvedRequest(request.method(), request.target(), headers, body, request.uniqueValues());
    }

    /** Takes the variables and the cookies from the reply to an operation, if it has one. */
    void capture(int operation) {
        Sent exchange = sent.get(operation);
        if (exchange == null || exchange.reply.isEmpty()) {
            return;
        }
        HttpReply reply = exchange.reply.get();
        ClientVariables variables = knowledge.variables.after(exchange.request, exchange.resolved, reply);
        knowledge = new Knowledge(variables, cookiesAfter(reply));
    }

    /** A cookie never expires here. If the server no longer accepts it, the login is repeated. */
    private SortedMap<String, String> cookiesAfter(HttpReply reply) {
        SortedMap<String, String> cookies = new TreeMap<>(knowledge.cookies);
        for (String cookie : reply.headers().getOrDefault("Set-Cookie", "").lines().toList()) {
            String name = cookie.split("=", 2)[0];
            if (DELETES_COOKIE.matcher(cookie).matches()) {
                cookies.remove(name);
            } else {
                cookies.put(name, cookie.split(";", 2)[0]);
            }
        }
        return cookies;
    }

    void startOver() {
        generation++;
        knowledge = nothingKnown();
        uniqueValues.clear();
    }

    /** Returns the action that restores the variables and the cookies. */
    Runnable checkpoint() {
        Knowledge saved = knowledge;
        int savedGeneration = generation;
        List<String> savedValues = List.copyOf(uniqueValues);
        return () -> {
            knowledge = saved;
            generation = savedGeneration;
            uniqueValues.addAll(savedValues);
        };
    }

    List<String> singleFieldEdits(int operation) {
        Sent exchange = sent.get(operation);
        if (exchange == null || !Set.of("PUT", "PATCH").contains(exchange.resolved.method())) {
            return List.of();
        }
        return FieldEdits.of(exchange.resolved.body(), exchange.reply.map(HttpReply::body).orElse(""));
    }

    /** Returns the unique values that have been sent since the client last started over. */
    Set<String> uniqueValues() {
        return Collections.unmodifiableSet(uniqueValues);
    }

    private static InetSocketAddress addressOf(FileRequest request) {
        return InetSocketAddress.createUnresolved(request.host(), request.port());
    }
}
