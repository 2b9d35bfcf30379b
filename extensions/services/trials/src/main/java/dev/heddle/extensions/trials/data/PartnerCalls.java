package dev.heddle.extensions.trials.data;

import dev.heddle.extensions.trials.outcome.Fact;
import dev.heddle.extensions.trials.outcome.FactSource;
import dev.heddle.harness.invariant.Leniency;
import dev.heddle.harness.support.text.RequestKinds;
import dev.heddle.harness.world.delivery.ClientRequest;
import dev.heddle.system.http.HttpMessage;
import java.lang.reflect.Method;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The calls that a partner has received and that may change something there. */
public final class PartnerCalls implements OutcomeSource {
    private final List<Received> received = new ArrayList<>();

    /** The methods of fakes that have been seen to change their state. */
    private final Set<FakeMethod> changingMethods = new HashSet<>();
    /** The methods of fakes that have returned a value without changing anything, with the cause of each call. */
    private final Map<FakeMethod, List<ClientRequest>> queries = new LinkedHashMap<>();

    /** A method of the fake with the given name. */
    public record FakeMethod(String fake, Method method) {
        /** Matches the types without a value, in Java, Akka and Scala, and the futures of these. */
        private static final Pattern NO_VALUE =
                Pattern.compile("void|(.*<)?(java.lang.Void|(akka|org.apache.pekko).Done|scala.runtime.BoxedUnit)>?");

        private boolean returnsValue() {
            return !NO_VALUE.matcher(method.getGenericReturnType().getTypeName()).matches();
        }

        private String name() {
            return fake + "." + method.getName();
        }
    }

    /**
     * @param name the partner and the purpose of the call, without values
     * @param key the idempotency key of the call, or an empty string
     * @param content the request, or the document of the arguments
     */
    private record Received(String name, String key, Object content) {}

    /** An HTTP request. It is parsed only when it is read, because parsing must not run within the simulation. */
    private record Request(String target, String body) {
        Map<String, Object> document() {
            String[] parts = target.split("\\?", 2);
            Map<String, Object> document =
                    new TreeMap<>(Map.of("target", parts[0], "body", TextDocuments.ofBody(body)));
            if (parts.length > 1) {
                document.put("query", TextDocuments.ofBody(parts[1]));
            }
            return document;
        }
    }

    /**
     * Adds a call to a fake. One that leaves the fake as it is counts only if it returns no value, so that it was made
     * for its effect, and if the fake has not ignored it as a repetition, as a map ignores an equal entry.
     *
     * @param changedFake true if the call has changed the fields of the fake
     */
    public void add(FakeMethod method, Object arguments, boolean changedFake, ClientRequest cause) {
        Received call = new Received(method.name(), "", arguments);
        if (changedFake) {
            changingMethods.add(method);
            received.add(call);
        } else if (method.returnsValue()) {
            queries.computeIfAbsent(method, first -> new ArrayList<>()).add(cause);
        } else if (!changingMethods.contains(method) || !received.contains(call)) {
            received.add(call);
        }
    }

    /** Returns the queries of the fakes that no call has changed. A stub or a mock may stand for a real effect. */
    private Stream<FakeMethod> ofStubs() {
        return queries.keySet().stream()
                .filter(query -> changingMethods.stream().noneMatch(one -> one.fake.equals(query.fake)));
    }

    @Override
    public List<String> stubCalls(ClientRequest request) {
        return ofStubs()
                .flatMap(method -> queries.getOrDefault(method, List.of()).stream()
                        .filter(cause -> cause == request).map(cause -> method.name()))
                .toList();
    }

    @Override
    public List<Leniency> leniencies() {
        return ofStubs().map(query -> Leniency.Rule.UNCHANGED_FAKE.of(query.name())).toList();
    }

    /**
     * Adds an HTTP request, unless it only reads, asks for an OAuth token, was refused with the given status, or
     * repeats an idempotent one.
     */
    public void add(String host, HttpMessage request, int status) {
        String method = request.word(0);
        boolean isRefused =
                status >= HttpURLConnection.HTTP_BAD_REQUEST && status < HttpURLConnection.HTTP_INTERNAL_ERROR;
        boolean onlyReads = Set.of("GET", "HEAD", "OPTIONS").contains(method);
        boolean asksForToken = request.text().contains("grant_type");
        if (isRefused || onlyReads || asksForToken) {
            return;
        }
        String name = RequestKinds.of(method + " " + request.word(1)).replaceFirst(" ", " " + host);
        Optional<String> key = request.headers().entrySet().stream()
                .filter(header -> header.getKey().toLowerCase(Locale.ROOT).endsWith("idempotency-key"))
                .map(Map.Entry::getValue).findFirst();
        Received call = new Received(name, key.orElse(""), new Request(request.word(1), request.text()));
        boolean repeatsKey = key.isPresent()
                && received.stream().anyMatch(other -> other.key.equals(call.key) && other.name.equals(name));
        // These methods are idempotent (RFC 9110, section 9.2.2). The calls between two of them depend on the timing.
        boolean repeatsCall = Set.of("PUT", "DELETE").contains(method) && received.contains(call);
        if (!repeatsKey && !repeatsCall) {
            received.add(call);
        }
    }

    @Override
    public List<Fact> facts(StoredPayloads payloads) {
        return received.stream().flatMap(call -> Fact.ofDocument(new FactSource(FactSource.SourceKind.CALL, call.name),
                call.content instanceof Request request ? request.document() : call.content).stream()).toList();
    }

    @Override
    public Optional<BooleanSupplier> checkpoint() {
        List<Received> saved = List.copyOf(received);
        return Optional.of(() -> {
            received.clear();
            received.addAll(saved);
            return true;
        });
    }
}
