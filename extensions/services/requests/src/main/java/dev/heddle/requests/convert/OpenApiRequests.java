package dev.heddle.requests.convert;

import dev.heddle.requests.convert.OpenApiDocument.ApiOperation;
import dev.heddle.requests.document.DataTree;
import dev.heddle.requests.draft.DraftMessage;
import dev.heddle.requests.draft.DraftRequest;
import dev.heddle.requests.draft.Nouns;
import dev.heddle.requests.draft.Placeholders;
import dev.heddle.requests.draft.ReplyCapture;
import dev.heddle.requests.draft.ReplyCapture.Guess;
import dev.heddle.requests.draft.RequestDraft;
import dev.heddle.requests.draft.RequestDraft.SeenReply;
import dev.heddle.requests.draft.UrlPath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Writes a request for each operation of a document. A request that needs an id first writes the request that creates
 * it, so parents come before their children.
 */
public final class OpenApiRequests {
    /** The variant of the values in an edit, which differ from those of the first two things of a kind. */
    private static final int EDITED = 2;
    /** The longest chain of requests that wait for each other's ids. The last one gets a sample id, as in a cycle. */
    private static final int MAX_WAITING = 50;
    private static final Pattern PARAMETER = Pattern.compile("\\{([^{}]+)}");
    /** An order needs a filled cart, and a transfer needs money, although no id shows it. */
    private static final String FILLS_A_THING = "(?i).*(cart|basket|deposit|top-?up).*";
    private static final String ENDS_A_THING = "cancel.*|close|checkout|complete|archive|deactivate|disable|reject"
            + "|(delete|remove|clear).*";

    private final OpenApiDocument document;
    private final ApiLogin login;
    private final ApiResources resources;
    private final Map<String, String> variables = new LinkedHashMap<>();
    /** The written requests, in order and without their captures. */
    private final Map<Call, DraftRequest> written = new LinkedHashMap<>();
    private final Set<Call> started = new HashSet<>();
    private final Map<Call, Map<String, ReplyCapture>> captures = new HashMap<>();
    /** The phases so far, by the key of their operation. */
    private final Map<String, Phase> phases = new HashMap<>();

    /** @param instance 0, or 1 for the second thing that an operation creates, such as a transfer's other account */
    private record Call(String operation, int instance) {}

    private enum Phase {
        REGISTER, LOG_IN, FILL, CREATE, ACT, READ, EDIT, END, DELETE, LOG_OUT
    }

    private OpenApiRequests(OpenApiDocument document) {
        this.document = document;
        login = ApiLogin.of(document);
        resources = new ApiResources(document.operations(), login);
    }

    public static RequestDraft convert(String origin, OpenApiDocument document) {
        OpenApiRequests converter = new OpenApiRequests(document);
        List<ApiOperation> operations = new ArrayList<>(document.operations());
        operations.sort(Comparator.comparing(converter::phase));
        for (ApiOperation operation : operations) {
            if (converter.phase(operation).compareTo(Phase.DELETE) < 0) {
                converter.writeAfterParents(operation, 0);
            }
        }
        Map<Call, Integer> positions = positionsOf(converter.written.keySet().stream());
        operations.sort(Comparator.comparing(converter::phase)
                .thenComparing(operation -> converter.creationIndex(operation, positions), Comparator.reverseOrder())
                .thenComparingInt(operation -> -operation.path().size()));
        operations.forEach(converter::writeForEachThing);
        List<DraftRequest> requests = new ArrayList<>();
        converter.written.forEach((call, request) -> requests.add(converter.withCaptures(call, request)));
        RequestDraft draft = new RequestDraft(origin, converter.variables, requests);
        return draft.correctedBy(converter.repliesWithOnlyLocation());
    }

    private DraftRequest withCaptures(Call call, DraftRequest request) {
        List<ReplyCapture> ofCall = List.copyOf(captures.getOrDefault(call, Map.of()).values());
        return new DraftRequest(request.comments(), request.message(), ofCall, request.obstacle());
    }

    /** Returns the replies that, as the document says, have no body but a location, by the index of their request. */
    private Map<Integer, SeenReply> repliesWithOnlyLocation() {
        Map<Call, Integer> active = positionsOf(written.keySet().stream().filter(call -> written.get(call).isActive()));
        Map<Integer, SeenReply> replies = new HashMap<>();
        for (ApiOperation operation : document.operations()) {
            DataTree reply = document.reply(operation);
            if (reply.get("headers").has("Location") && reply.get("content").members().isEmpty()) {
                Stream.of(0, 1).map(instance -> active.get(new Call(operation.key(), instance)))
                        .filter(Objects::nonNull)
                        .forEach(index -> replies.put(index, new SeenReply("", Map.of("Location", ""))));
            }
        }
        return replies;
    }

    private static Map<Call, Integer> positionsOf(Stream<Call> calls) {
        Map<Call, Integer> positions = new HashMap<>();
        calls.forEach(call -> positions.put(call, positions.size()));
        return positions;
    }

    private Phase phase(ApiOperation operation) {
        return phases.computeIfAbsent(operation.key(), _ -> findPhase(operation));
    }

    private Phase findPhase(ApiOperation operation) {
        if (login.isPart(operation)) {
            return login.login().equals(Optional.of(operation)) ? Phase.LOG_IN : Phase.REGISTER;
        }
        if (operation.path().isLogout()) {
            return Phase.LOG_OUT;
        }
        if (operation.has("DELETE")) {
            return Phase.DELETE;
        }
        if (operation.has("GET") || operation.has("QUERY")) {
            return Phase.READ;
        }
        if (operation.path().segments().stream().anyMatch(segment -> segment.matches(ENDS_A_THING))) {
            return Phase.END;
        }
        if (!operation.has("POST")) {
            return resources.createsByName(operation) ? Phase.CREATE : Phase.EDIT;
        }
        if (operation.path().segments().stream().anyMatch(segment -> segment.matches(FILLS_A_THING))) {
            return Phase.FILL;
        }
        return resources.createsResource(operation) ? Phase.CREATE : Phase.ACT;
    }

    /** Returns the position of the request that creates the thing which an operation deletes. */
    private int creationIndex(ApiOperation deletion, Map<Call, Integer> positions) {
        return resources.putCreatorAt(deletion.path()).or(() -> resources.creatorFor(deletion.path()))
                .map(creator -> positions.getOrDefault(new Call(creator.key(), 0), -1))
                .orElse(Integer.MAX_VALUE);
    }

    /** Writes an operation. A second thing is deleted too, as it may keep its parent from being deleted. */
    private void writeForEachThing(ApiOperation operation) {
        write(operation, 0);
        if (operation.has("DELETE")
                && resources.creatorFor(operation.path()).filter(this::hasSecondThing).isPresent()) {
            write(operation, 1);
        }
    }

    private boolean hasSecondThing(ApiOperation creator) {
        return written.containsKey(new Call(creator.key(), 1));
    }

    /** Writes an operation after the POSTs above it, which may add something that it needs although no id shows it. */
    private void writeAfterParents(ApiOperation operation, int instance) {
        for (ApiOperation parent : resources.postsAbove(operation.path())) {
            // Otherwise the phases decide: /users/login comes before /users, and /orders/cart before /orders.
            boolean isOnSameThing = parent.path().hasValues();
            if (isOnSameThing || phase(parent) == phase(operation)) {
                write(parent, 0);
            }
        }
        write(operation, instance);
    }

    private void write(ApiOperation operation, int instance) {
        Call call = new Call(operation.key(), instance);
        int waiting = started.size() - written.size();
        if (waiting < MAX_WAITING && started.add(call)) {
            written.put(call, new RequestValues(operation, instance).request());
        }
    }

    /**
     * Writes an operation if necessary, and returns the variable for a member of the thing that it creates. Returns
     * nothing if the operation itself is waiting for the current request.
     */
    private Optional<String> writeAndCapture(ApiOperation creator, int instance, String member) {
        writeAfterParents(creator, instance);
        Call call = new Call(creator.key(), instance);
        if (!written.containsKey(call) || !written.get(call).isActive()) {
            return Optional.empty();
        }
        String noun = resources.noun(creator);
        boolean isId = member.equalsIgnoreCase("id") || Nouns.ofIdName(member).isPresent();
        String variable = Nouns.variable(noun, isId ? "id" : member) + (instance == 0 ? "" : instance + 1);
        List<String> fields = new ArrayList<>(Guess.ofId(noun, "1").fields());
        if (!isId) {
            fields.add(0, Pattern.quote(member));
        }
        capture(creator, call, variable, new Guess(fields, "1"), isId ? "id" : member);
        return Optional.of(Placeholders.of(variable));
    }

    private void capture(ApiOperation operation, Call call, String variable, Guess guess, String usual) {
        captures.computeIfAbsent(call, any -> new LinkedHashMap<>()).computeIfAbsent(variable,
                _ -> ReplyCapture.guessed(variable, guess, replyOutline(operation), usual));
    }

    private DataTree replyOutline(ApiOperation operation) {
        return document.outline(document.reply(operation).get("content").members().values().stream().findFirst()
                .orElse(DataTree.MISSING));
    }

    /** The values of one request. */
    private final class RequestValues {
        private final ApiOperation operation;
        private final int instance;
        private final BodySample sample;
        /** The names by which this request refers to the things of each creator. */
        private final Map<String, List<String>> references = new HashMap<>();
        /** The last value in the request's path, which identifies the thing that it acts on. */
        private Optional<String> ownId = Optional.empty();

        RequestValues(ApiOperation operation, int instance) {
            this.operation = operation;
            this.instance = instance;
            sample = new BodySample(document, this::variable, phase(operation) == Phase.EDIT ? EDITED : instance);
        }

        DraftRequest request() {
            List<String> headers = new ArrayList<>();
            login.header(operation).ifPresent(headers::add);
            if (headers.stream().anyMatch(header -> header.contains(Placeholders.of(ApiLogin.TOKEN)))) {
                login.issuer().ifPresent(issuer -> capture(issuer, new Call(issuer.key(), 0), ApiLogin.TOKEN,
                        Guess.ofToken(), ApiLogin.TOKEN));
            }
            String target = document.basePath() + path() + query();
            for (DataTree parameter : required("header")) {
                valuesOf(parameter).forEach((name, value) -> headers.add(name + ": " + FormText.plain(value)));
            }
            String type = "";
            String content = "";
            Optional<Map.Entry<String, DataTree>> body = document.body(operation);
            if (body.isPresent() && !operation.has("GET")) {
                type = body.get().getKey().replace("*/*", "application/json");
                headers.add("Content-Type: " + type);
                content = content(type, body.get().getValue());
            }
            String title = operation.details().get("summary").or(operation.details().get("operationId")).text();
            DraftRequest request =
                    DraftRequest.of(title, new DraftMessage(operation.method(), target, headers, content), List.of());
            boolean isSequence = !type.isEmpty() && body.orElseThrow().getValue().has("itemSchema");
            if (isSequence || !type.matches("|.*(json|urlencoded).*|text/plain.*")) {
                return request.commentedOut("Write a body of this type.");
            }
            if (document.reply(operation).get("content").has("text/event-stream")) {
                return request.commentedOut("The reply is a stream that does not end.");
            }
            return request;
        }

        private String query() {
            FormText query = new FormText();
            // In OpenAPI 3.2, one parameter in the place "querystring" may describe the whole query.
            for (DataTree parameter : required("query|querystring")) {
                valuesOf(parameter).forEach((name, value) -> query.add(name, value, parameter));
            }
            return query.text().isEmpty() ? "" : "?" + query.text();
        }

        private String content(String type, DataTree mediaType) {
            Object value = sample.of(mediaType);
            if (type.contains("json")) {
                return BodyText.of(value);
            }
            if (!(value instanceof Map<?, ?> members)) {
                return FormText.plain(value);
            }
            FormText form = new FormText();
            DataTree encodings = mediaType.get("encoding");
            members.forEach((name, member) -> form.add(name.toString(), member, encodings.get(name.toString())));
            return form.text();
        }

        private String path() {
            String path = operation.template();
            for (int i = 0; i < operation.path().size(); i++) {
                UrlPath parent = operation.path().first(i);
                for (String name : PARAMETER.matcher(operation.path().segments().get(i)).results()
                        .map(found -> found.group(1)).toList()) {
                    ownId = Optional.of(pathValue(name, parent));
                    path = path.replace("{" + name + "}", ownId.get());
                }
            }
            return path;
        }

        private String pathValue(String name, UrlPath parent) {
            Optional<String> credential = credential(name);
            if (credential.isPresent()) {
                return userAt(parent, credential.get());
            }
            Optional<ApiOperation> put = resources.putCreatorAt(operation.path().first(parent.size() + 1));
            if (put.isPresent() && operation.path().segments().get(parent.size()).equals("{" + name + "}")) {
                return writeAndName(put.get());
            }
            DataTree parameter = operation.parameter(name);
            if (document.schema(parameter.get("schema")).has("enum")) {
                return chosen(name, parent, parameter);
            }
            Optional<String> created = creatorOfValue(name, parent).flatMap(creator -> reference(creator, name));
            return created.orElseGet(() -> chosen(name, parent, parameter));
        }

        /** Writes a creating PUT if necessary, and returns the variable for the name of its thing. */
        private String writeAndName(ApiOperation put) {
            if (!put.equals(operation)) {
                writeAfterParents(put, 0);
            }
            UrlPath parent = put.path().first(put.path().size() - 1);
            String name = put.path().segments().get(parent.size()).replaceAll("[{}]", "");
            return chosen(name, parent, put.parameter(name));
        }

        /** Returns the credential that a name stands for. A service without a login has no credentials. */
        private Optional<String> credential(String name) {
            return login.issuer().isPresent() ? ApiLogin.credential(name) : Optional.empty();
        }

        /** Returns the operation that creates the thing which a parameter after a path identifies. */
        private Optional<ApiOperation> creatorOfValue(String name, UrlPath parent) {
            Optional<ApiOperation> byName = Nouns.ofIdName(name).flatMap(resources::creatorOf);
            // If the path names the same kind of thing, it tells better than the name which operation creates it.
            if (byName.isPresent() && !namesThingsOf(byName.get(), parent)) {
                return byName;
            }
            return resources.creatorAt(parent).or(() -> parent.noun().flatMap(resources::creatorOf))
                    .or(() -> likelyCreator(name, parent));
        }

        private boolean namesThingsOf(ApiOperation creator, UrlPath path) {
            return path.noun().isPresent() && Nouns.isKindOf(path.noun().get(), resources.noun(creator));
        }

        /** Returns a credential of the user whom a POST to a path creates, or else of the logged-in user. */
        private String userAt(UrlPath parent, String credential) {
            Optional<ApiOperation> creator = resources.creatorAt(parent);
            creator.ifPresent(found -> writeAfterParents(found, 0));
            String other = otherUser(credential, 0);
            boolean isCreated = creator.map(found -> written.get(new Call(found.key(), 0)))
                    .filter(request -> request.isActive() && request.message().body().contains(other)).isPresent();
            return isCreated ? other : Placeholders.of(credential);
        }

        /** Returns the value for a member that identifies another user, whom this request creates or edits. */
        private Optional<String> ofOtherUser(String member) {
            Optional<String> credential = credential(member);
            if (credential.isEmpty()) {
                return Optional.empty();
            }
            if (resources.createsOtherUser(operation, credential.get())) {
                return Optional.of(otherUser(credential.get(), instance));
            }
            return ownId.filter(otherUser(credential.get(), 0)::equals);
        }

        /**
         * Returns the source of an id whose path has a noun that no operation creates, such as {@code /task-info/{id}}.
         * That is an operation which replies with an id, if its noun begins the path's noun, or if no other
         * operation creates anything.
         */
        private Optional<ApiOperation> likelyCreator(String name, UrlPath parent) {
            boolean isId = name.matches("(?i)(uu)?id") || Nouns.ofIdName(name).isPresent();
            if (!isId || resources.isWrittenAt(operation.path().first(parent.size() + 1))) {
                return Optional.empty();
            }
            String wanted = Nouns.ofIdName(name).or(parent::noun).orElse("");
            return resources.topLevelCreatorsFor(wanted).stream().filter(creator -> issuesId(creator, name))
                    .findFirst();
        }

        /** Returns true if an operation replies with an id, and does not receive the wanted one from the client. */
        private boolean issuesId(ApiOperation creator, String wanted) {
            boolean receivesId =
                    document.body(creator).filter(body -> document.outline(body.getValue()).has(wanted)).isPresent();
            return !receivesId && Guess.ofId(resources.noun(creator), "1").findIn(replyOutline(creator)).isPresent();
        }

        /** Returns a variable for an id that the client chooses, as for the carts of an event-sourced service. */
        private String chosen(String name, UrlPath parent, DataTree parameter) {
            String variable = name.matches("id|name|key") ? Nouns.variable(parent.noun().orElse("item"), name)
                    : ScriptCaptures.variableName(name);
            String value = FormText.plain(new BodySample(document, (member, isTopLevel) -> Optional.empty(), 0)
                    .ofParameter(name, parameter));
            variables.putIfAbsent(variable, value.replace(' ', '-'));
            return Placeholders.of(variable);
        }

        /** Returns the required parameters whose place matches a pattern. */
        private List<DataTree> required(String places) {
            return operation.parameters().stream()
                    .filter(parameter -> parameter.get("required").isTrue())
                    .filter(parameter -> parameter.get("in").text().matches(places))
                    .filter(parameter -> !parameter.get("name").text().equalsIgnoreCase("Authorization")).toList();
        }

        /** Returns the value of a parameter by its name, or else the members of its value. */
        private Map<String, Object> valuesOf(DataTree parameter) {
            String name = parameter.get("name").text();
            Object value = name.matches("(?i).*(idempotency|request|correlation).?(key|id)") ? "{{$uuid}}"
                    : sample.ofParameter(name, parameter);
            Map<String, Object> values = new LinkedHashMap<>();
            if (value instanceof Map<?, ?> members && !parameter.get("style").text().equals("deepObject")) {
                members.forEach((key, member) -> values.put(key.toString(), member));
                // Spring's Pageable needs no members, and refuses an unknown sort order.
                values.remove("sort");
            } else {
                values.put(name, value);
            }
            return values;
        }

        private Optional<String> variable(String member, boolean isTopLevel) {
            Optional<String> credential = ApiLogin.credential(member);
            if (credential.isPresent() && sendsOwnCredentials()) {
                return Optional.of(instancePrefix(instance) + Placeholders.of(credential.get()));
            }
            Optional<String> otherUser = ofOtherUser(member);
            if (otherUser.isPresent()) {
                return otherUser;
            }
            if (isTopLevel && resources.createsByName(operation) && operation.template().endsWith("{" + member + "}")) {
                return ownId;
            }
            Optional<ApiOperation> put = resources.putCreatorOf(member);
            if (put.isPresent()) {
                return Optional.of(writeAndName(put.get()));
            }
            if (member.equals("id") && isTopLevel && phase(operation) == Phase.EDIT) {
                return ownId.or(() -> operation.path().noun().flatMap(noun -> variable(noun + "Id", false)));
            }
            Optional<String> noun = Nouns.ofIdName(member);
            if (noun.isEmpty()) {
                return Optional.empty();
            }
            Optional<String> created = resources.creatorOf(noun.get()).flatMap(creator -> reference(creator, member));
            if (created.isPresent()) {
                return created;
            }
            // A path may already have a variable for this id, which the client chooses.
            return variables.containsKey(member) ? Optional.of(Placeholders.of(member)) : Optional.empty();
        }

        /** Returns true for a registration, a login, or an edit that may concern the logged-in user. */
        private boolean sendsOwnCredentials() {
            if (login.isPart(operation)) {
                return true;
            }
            if (phase(operation) != Phase.EDIT || login.issuer().isEmpty()) {
                return false;
            }
            return ownId.isEmpty() || ownId.get().matches("\\{\\{user(Id|name)}}");
        }

        /** Returns a thing's variable. A name with another role, such as {@code toAccountId}, gets a second thing. */
        private Optional<String> reference(ApiOperation creator, String member) {
            List<String> roles = references.computeIfAbsent(creator.key(), any -> new ArrayList<>());
            String role = Nouns.ofIdName(member).orElse(resources.noun(creator));
            if (!roles.contains(role)) {
                roles.add(role);
            }
            if (creator.equals(operation)) {
                return Optional.empty();
            }
            boolean deletesSecond = operation.has("DELETE") && instance == 1 && hasSecondThing(creator);
            boolean needsSecond = roles.indexOf(role) > 0 || deletesSecond;
            return writeAndCapture(creator, needsSecond ? 1 : 0, member);
        }
    }

    /** Returns a name or an address that differs from the logged-in user's. */
    private static String otherUser(String credential, int instance) {
        return "new" + instancePrefix(instance) + Placeholders.of(credential);
    }

    /** Returns the prefix that makes the credentials of a second user unique. */
    private static String instancePrefix(int instance) {
        return "b".repeat(instance);
    }
}
