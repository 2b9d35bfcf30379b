package dev.heddle.requests.draft;

import dev.heddle.harness.support.text.Quantity;
import dev.heddle.requests.httpfile.HttpFile;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A request file that is not yet written.
 *
 * @param origin a phrase for the source of the requests, such as "the Postman collection api.json"
 * @param variables the values of the file's variables, in order
 */
public record RequestDraft(String origin, Map<String, String> variables, List<DraftRequest> requests) {
    private static final String BASE_URL = "baseUrl";

    /** The parts of a reply from which a value can be captured. */
    public record SeenReply(String body, Map<String, String> headers) {
        /** Returns the value of a header, or an empty string. */
        String header(String name) {
            return headers.keySet().stream().filter(name::equalsIgnoreCase).findFirst().map(headers::get).orElse("");
        }

        boolean hasLocation() {
            return headers.keySet().stream().anyMatch("Location"::equalsIgnoreCase);
        }
    }

    public List<DraftRequest> active() {
        return requests.stream().filter(DraftRequest::isActive).toList();
    }

    RequestDraft with(List<DraftRequest> others) {
        return new RequestDraft(origin, variables, others);
    }

    /** Returns the variables that a request needs, directly or through the values of others. */
    Set<String> needs(DraftRequest request) {
        Set<String> needed = new LinkedHashSet<>();
        Deque<String> pending = new ArrayDeque<>(request.uses());
        while (!pending.isEmpty()) {
            String name = pending.pop();
            if (needed.add(name)) {
                pending.addAll(Placeholders.in(variables.getOrDefault(name, "")));
            }
        }
        return needed;
    }

    /** Returns the variables that the active requests set. This visits each request, so callers keep the result. */
    Set<String> captured() {
        return active().stream().flatMap(request -> request.provides().stream()).collect(Collectors.toSet());
    }

    /**
     * Returns this draft with a value for each variable that is needed before a request sets it, and without others.
     *
     * @param baseUrl the text to put before each path; may be empty
     */
    public RequestDraft completed(String baseUrl) {
        Map<String, String> values = new LinkedHashMap<>();
        if (!baseUrl.isEmpty()) {
            values.put(BASE_URL, baseUrl);
        }
        Set<String> provided = new HashSet<>();
        for (DraftRequest request : requests) {
            needs(request).stream().filter(name -> !provided.contains(name))
                    .filter(name -> request.isActive() || variables.containsKey(name))
                    .forEach(name -> values.computeIfAbsent(name,
                            _ -> variables.getOrDefault(name, SampleValues.ofVariable(name))));
            if (request.isActive()) {
                provided.addAll(request.provides());
            }
        }
        String prefix = baseUrl.isEmpty() ? "" : Placeholders.of(BASE_URL);
        return new RequestDraft(origin, values, requests.stream().map(request -> below(prefix, request)).toList());
    }

    private static DraftRequest below(String prefix, DraftRequest request) {
        String target = request.message().target();
        return target.startsWith("/") ? request.with(request.message().withTarget(prefix + target)) : request;
    }

    /** Returns this draft without the variables that could read the environment or another file. */
    public RequestDraft withOnlyHarmlessVariables() {
        Map<String, String> values = new LinkedHashMap<>(variables);
        values.replaceAll((name, value) -> Placeholders.withOnlyHarmless(value));
        return new RequestDraft(origin, values, requests.stream()
                .map(request -> request.with(request.message().withEachPart(Placeholders::withOnlyHarmless))).toList());
    }

    /** Returns this draft with each request that Heddle cannot read commented out. */
    public RequestDraft withoutUnsupported() {
        List<DraftRequest> checked = new ArrayList<>();
        Map<String, DraftRequest> providers = new HashMap<>();
        for (DraftRequest request : requests) {
            Optional<String> error = request.isActive()
                    ? isolated(request, providers).error().or(request.message()::ambiguity)
                    : Optional.empty();
            checked.add(error.map(request::commentedOut).orElse(request));
            if (checked.getLast().isActive()) {
                request.provides().forEach(name -> providers.put(name, request));
            }
        }
        return with(checked).withOnlyNeededVariables();
    }

    /**
     * Returns the smallest draft in which a request means the same as here.
     *
     * @param providers the last earlier request that sets each variable
     */
    private RequestDraft isolated(DraftRequest request, Map<String, DraftRequest> providers) {
        Map<String, String> values = new LinkedHashMap<>();
        List<DraftRequest> needed = new ArrayList<>();
        for (String name : needs(request)) {
            if (variables.containsKey(name)) {
                values.put(name, variables.get(name));
            }
            if (providers.containsKey(name)) {
                needed.add(providers.get(name).onlyProviding(name));
            }
        }
        needed.add(request);
        return new RequestDraft("", values, needed);
    }

    private RequestDraft withOnlyNeededVariables() {
        Set<String> needed = new LinkedHashSet<>(List.of(BASE_URL));
        active().forEach(request -> needed.addAll(needs(request)));
        Map<String, String> values = new LinkedHashMap<>(variables);
        values.keySet().retainAll(needed);
        return new RequestDraft(origin, values, requests);
    }

    private Optional<String> error() {
        try {
            HttpFile.parse("", text());
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(e.getMessage().replaceFirst("^.*?\\d+: ", ""));
        }
    }

    /**
     * Returns this draft with its guessed captures corrected.
     *
     * @param replies the successful replies, by the index of their request among the active ones
     */
    public RequestDraft correctedBy(Map<Integer, SeenReply> replies) {
        return CaptureCorrection.of(this, replies);
    }

    /** Returns a phrase that names or counts the active requests, and counts the others. */
    public String summary() {
        List<String> names = active().stream().map(DraftRequest::message)
                .map(message -> message.method() + " " + message.target().replace(Placeholders.of(BASE_URL), ""))
                .toList();
        String sent = names.size() == 1 ? names.get(0) : Quantity.of(names.size(), "request");
        int others = requests.size() - names.size();
        return others == 0 ? sent : sent + ", and " + Quantity.of(others) + " commented out";
    }

    public String text() {
        List<String> lines = new ArrayList<>(List.of(
                "# Requests from " + origin + ".",
                "# Each one should succeed if they are sent in this order to a service without data."));
        if (!variables.isEmpty()) {
            lines.add("");
        }
        variables.forEach((name, value) -> lines.add("@" + name + " = " + value));
        for (DraftRequest request : requests) {
            lines.add("");
            lines.addAll(request.lines());
        }
        return lines.stream().map(DraftMessage::oneLine).collect(Collectors.joining("\n", "", "\n"));
    }
}
