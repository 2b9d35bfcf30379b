package dev.heddle.requests.draft;

import dev.heddle.requests.document.DataTree;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Links handwritten requests to the requests that create their ids. Authors paste ids and tokens from their own
 * database, which a fresh service does not have.
 */
public final class IdLinks {
    /** Matches an id. In the patterns below, the first group is its name, and the second group is this one. */
    private static final String VALUE = "(" + UrlPath.LITERAL_ID + "|\\{\\{[^}]*}})";
    private static final Pattern IN_BODY = Pattern.compile("\"(\\w+)\"\\s*:\\s*\"?" + VALUE + "(?=[\",}\\s])");
    private static final Pattern IN_NESTED_OBJECT =
            Pattern.compile("\"(\\w+)\"\\s*:\\s*\\{\\s*\"id\"\\s*:\\s*\"?" + VALUE + "(?=[\",}\\s])");
    private static final Pattern IN_QUERY = Pattern.compile("[?&](\\w+)=" + VALUE + "(?=&|$)");
    private static final Pattern IN_HEADER = Pattern.compile("^([\\w-]+):\\s*" + VALUE + "$");
    private static final Pattern BEARER = Pattern.compile("(?i)(Authorization:\\s*(?:Bearer|Token|JWT)\\s+)(.+)");
    private static final Pattern EXPECTS_ERROR = Pattern.compile(
            "(?i)not.?found|invalid|non.?exist|unknown|missing|wrong|expired|fail|unauthori|duplicate|\\b4[0-2]\\d\\b");

    private final RequestDraft draft;
    private final Set<String> captured;
    private final List<DraftRequest> requests;
    private final Map<String, String> variables;
    /** The captures to add, by the index of their request. */
    private final Map<Integer, List<ReplyCapture>> added = new LinkedHashMap<>();
    /** The position of each stale id among the distinct ones of its noun. */
    private final Map<String, Map<String, Integer>> staleIds = new LinkedHashMap<>();
    /** The requests that would create the ids which no request creates, by the index of the request to follow. */
    private final Map<Integer, List<DraftRequest>> missingCreators = new HashMap<>();

    /** The stale id that each thing of a kind stands for in one request, by the position of the thing's creator. */
    private final Map<NounInRequest, Map<Integer, String>> instances = new HashMap<>();

    private final NavigableSet<Integer> logins = new TreeSet<>();
    /** The noun and the first request of each route that creates things. */
    private final NounIndex creatorNouns = new NounIndex();
    private final Map<List<String>, Creators> creatorsByShape = new HashMap<>();
    /** The results of {@link #creatorsOf} so far. */
    private final Map<String, Creators> creatorsByNoun = new HashMap<>();

    private record NounInRequest(int request, String noun) {}

    /**
     * The requests that create things at one route.
     *
     * @param indexes their positions, in ascending order
     * @param chosenIds the ids and other keys that they send for their things
     */
    private record Creators(List<Integer> indexes, Set<String> chosenIds) {
        static final Creators NONE = new Creators(List.of(), Set.of());

        boolean includes(int request) {
            return Collections.binarySearch(indexes, request) >= 0;
        }
    }

    private IdLinks(RequestDraft draft) {
        this.draft = draft;
        requests = new ArrayList<>(draft.requests());
        variables = new LinkedHashMap<>(draft.variables());
        captured = draft.captured();
        for (int i = 0; i < requests.size(); i++) {
            if (requests.get(i).has("POST") && expectsSuccess(requests.get(i))) {
                addPost(i);
            }
        }
    }

    private void addPost(int index) {
        UrlPath path = pathOf(index);
        if (path.isLogin()) {
            logins.add(index);
        }
        if (!path.mayCreate()) {
            return;
        }
        Creators creators =
                creatorsByShape.computeIfAbsent(path.shape(), _ -> new Creators(new ArrayList<>(), new HashSet<>()));
        if (creators.indexes.isEmpty()) {
            creatorNouns.add(path.noun().orElseThrow(), index);
        }
        creators.indexes.add(index);
        creators.chosenIds.addAll(chosenIds(requests.get(index).message()));
    }

    /** Returns a draft, whose targets must be paths, with its ids linked and its requests in an order that works. */
    public static RequestDraft link(RequestDraft draft, RequestOrder.Source source) {
        // The first pass only finds out how many things of each kind are needed.
        RequestDraft withAllCreators = linkOnce(draft).withMissingCreators();
        IdLinks links = linkOnce(withAllCreators);
        links.added.forEach((index, captures) -> {
            DraftRequest creator = links.requests.get(index);
            links.requests.set(index,
                    creator.withCaptures(Stream.concat(creator.captures().stream(), captures.stream()).toList()));
        });
        return RequestOrder.of(new RequestDraft(draft.origin(), links.variables, links.requests), source);
    }

    private static IdLinks linkOnce(RequestDraft draft) {
        IdLinks links = new IdLinks(draft);
        for (int i = 0; i < links.requests.size(); i++) {
            DraftRequest request = links.requests.get(i);
            if (expectsSuccess(request)) {
                links.requests.set(i, request.with(links.linked(i, request.message())));
            }
        }
        return links;
    }

    private RequestDraft withMissingCreators() {
        List<DraftRequest> all = new ArrayList<>();
        for (int i = 0; i < draft.requests().size(); i++) {
            all.add(draft.requests().get(i));
            all.addAll(missingCreators.getOrDefault(i, List.of()));
        }
        return draft.with(all);
    }

    static boolean expectsSuccess(DraftRequest request) {
        return request.isActive() && !EXPECTS_ERROR.matcher(request.title()).find();
    }

    private DraftMessage linked(int request, DraftMessage message) {
        String target = message.target();
        String body = message.body();
        UrlPath path = message.path();
        for (int i = 0; i < path.size(); i++) {
            String id = path.segments().get(i);
            Optional<String> variable = link(request, id, creatorsAt(path.first(i)));
            if (variable.isPresent()) {
                target = target.replaceFirst("/" + Pattern.quote(id) + "(?=[/?]|$)", "/" + variable.get());
                body = body.replaceFirst("(\"id\"\\s*:\\s*\"?)" + Pattern.quote(id) + "(?![\\w-])",
                        "$1" + variable.get());
            }
        }
        body = linkNamed(request, IN_NESTED_OBJECT, linkNamed(request, IN_BODY, body, ""), "Id");
        return message.withTarget(linkNamed(request, IN_QUERY, target, "")).withBody(body)
                .withHeaders(header -> linkToken(request, linkNamed(request, IN_HEADER, header, "")));
    }

    /** Links each id whose name, with a suffix, says what it identifies. */
    private String linkNamed(int request, Pattern pattern, String text, String suffix) {
        return pattern.matcher(text).replaceAll(found -> {
            Creators creators = Nouns.ofIdName(found.group(1) + suffix).map(this::creatorsOf).orElse(Creators.NONE);
            String value = link(request, found.group(2), creators).orElse(found.group(2));
            return Matcher.quoteReplacement(before(found) + value);
        });
    }

    private static String before(MatchResult found) {
        return found.group().substring(0, found.start(2) - found.start());
    }

    /** Returns the variable that replaces an id, if the id is stale and another request creates such ids. */
    private Optional<String> link(int request, String id, Creators route) {
        List<Integer> creators = route.indexes;
        if (creators.isEmpty() || route.includes(request) || !isStale(id, UrlPath.LITERAL_ID)) {
            return Optional.empty();
        }
        if (route.chosenIds.contains(id)) {
            return Optional.empty();
        }
        String noun = pathOf(creators.get(0)).noun().orElseThrow();
        Map<String, Integer> ids = staleIds.computeIfAbsent(noun, any -> new HashMap<>());
        // A variable and its value are the same id.
        String value = Placeholders.in(id).stream().findFirst().map(variables::get).orElse(id);
        ids.putIfAbsent(value, ids.size());
        // Requests can race only if they share a thing, so a copy is made only if one request needs two things.
        Map<Integer, String> taken =
                instances.computeIfAbsent(new NounInRequest(request, noun), any -> new HashMap<>());
        int instance = Math.min(ids.get(value), creators.size() - 1);
        while (!taken.getOrDefault(instance, value).equals(value)) {
            instance++;
        }
        taken.put(instance, value);
        if (instance >= creators.size()) {
            repeatLast(creators, instance + 1);
            return Optional.empty();
        }
        String variable = Nouns.variable(noun, "id") + (instance == 0 ? "" : instance + 1);
        String fallback = Placeholders.in(id).stream().findFirst().map(name -> variables.getOrDefault(name, "1"))
                .orElse(id);
        return Optional.of(capture(creators.get(instance), variable, ReplyCapture.Guess.ofId(noun, fallback), "id"));
    }

    /** Records copies of the last of some creating requests, until there are as many as needed. */
    private void repeatLast(List<Integer> creators, int needed) {
        int last = creators.getLast();
        List<DraftRequest> copies = missingCreators.computeIfAbsent(last, any -> new ArrayList<>());
        for (int number = creators.size() + copies.size() + 1; number <= needed; number++) {
            copies.add(RepeatedCreation.of(draft.requests().get(last), number));
        }
    }

    private String linkToken(int request, String header) {
        Matcher bearer = BEARER.matcher(header);
        if (logins.isEmpty() || logins.contains(request)) {
            return header;
        }
        if (!bearer.matches() || !isStale(bearer.group(2), "[^{]*")) {
            return header;
        }
        // Use the last login before the request, or else the first of all.
        int login = Optional.ofNullable(logins.lower(request)).orElse(logins.first());
        return bearer.group(1) + capture(login, "token", ReplyCapture.Guess.ofToken(), "token");
    }

    /** Returns true for a literal, and for a variable that is unset or always has such a literal. */
    private boolean isStale(String value, String literal) {
        if (!Placeholders.ANY.matcher(value).matches()) {
            return value.matches(literal);
        }
        return Placeholders.in(value).stream().filter(name -> !captured.contains(name))
                .anyMatch(name -> !variables.containsKey(name) || variables.get(name).matches(literal));
    }

    /** Returns the id that a request sends for the thing that it creates, and the thing's other keys. */
    private static List<String> chosenIds(DraftMessage creator) {
        Pattern key = Pattern.compile("(?i)(" + creator.path().noun().orElseThrow() + ")?_?(id|uuid|number|code)");
        return IN_BODY.matcher(creator.body()).results()
                .filter(member -> member.group(2).startsWith("{") || key.matcher(member.group(1)).matches())
                .map(member -> member.group(2)).toList();
    }

    private String capture(int creator, String wanted, ReplyCapture.Guess guess, String usual) {
        // The author's own capture knows the reply.
        for (ReplyCapture ofAuthor : draft.requests().get(creator).captures()) {
            if (guess.fields().stream().anyMatch(field -> ofAuthor.expression().matches("(?i).*\\.(" + field + ")"))) {
                return Placeholders.of(ofAuthor.variable());
            }
        }
        String variable = captured.contains(wanted) ? Nouns.variable("new", wanted) : wanted;
        List<ReplyCapture> captures = added.computeIfAbsent(creator, any -> new ArrayList<>());
        if (captures.stream().noneMatch(capture -> capture.variable().equals(variable))) {
            captures.add(ReplyCapture.guessed(variable, guess, DataTree.MISSING, usual));
        }
        return Placeholders.of(variable);
    }

    /** Returns the requests that create the things whose ids follow a path. */
    private Creators creatorsAt(UrlPath parent) {
        return Optional.ofNullable(creatorsByShape.get(parent.shape())).or(() -> parent.noun().map(this::creatorsOf))
                .orElse(Creators.NONE);
    }

    /** Returns the requests that create a kind of thing, unless they have different routes. */
    private Creators creatorsOf(String noun) {
        return creatorsByNoun.computeIfAbsent(noun, _ -> {
            List<Integer> routes = creatorNouns.generalizing(noun);
            return routes.size() == 1 ? creatorsByShape.get(pathOf(routes.get(0)).shape()) : Creators.NONE;
        });
    }

    private UrlPath pathOf(int index) {
        return draft.requests().get(index).message().path();
    }
}
