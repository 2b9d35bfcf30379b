package dev.heddle.requests.convert;

import dev.heddle.requests.convert.OpenApiDocument.ApiOperation;
import dev.heddle.requests.draft.NounIndex;
import dev.heddle.requests.draft.Nouns;
import dev.heddle.requests.draft.UrlPath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The operations of a document that create things. */
final class ApiResources {
    private static final String KINDS_OF_USER = "author|owner|creator|buyer|seller|assignee|member|customer";
    private static final Pattern KEY_ENDING = Pattern.compile("(?<=.)(Name|Id|Key|Code|[_-](name|id|key|code))$");

    private final ApiLogin login;
    /** The operations at each shape of a path, in the document's order. */
    private final Map<List<String>, List<ApiOperation>> byShape = new HashMap<>();
    /** The operations whose paths begin with each shape, and are longer. */
    private final Map<List<String>, List<ApiOperation>> belowShape = new HashMap<>();
    /** The registration comes first, because a client may usually change only its own user, and then short paths. */
    private final List<ApiOperation> creators;
    private final NounIndex creatorNouns = new NounIndex();
    private final Map<List<String>, ApiOperation> creatorByShape = new HashMap<>();
    /** The results of {@link #creatorOf} so far. */
    private final Map<String, Optional<ApiOperation>> creatorByNoun = new HashMap<>();
    /** The creators that need no other thing, other than the login's user. */
    private final List<ApiOperation> topLevelCreators;
    private final NounIndex topLevelNouns = new NounIndex();
    private final Map<String, ApiOperation> putCreatorByNoun = new HashMap<>();
    private final Set<String> putCreatorKeys = new HashSet<>();

    ApiResources(List<ApiOperation> operations, ApiLogin login) {
        this.login = login;
        operations.forEach(this::addPath);
        creators = operations.stream().filter(this::creates).sorted(Comparator
                .comparing((ApiOperation operation) -> !login.isPart(operation))
                .thenComparingInt(operation -> operation.path().size())).toList();
        for (int i = 0; i < creators.size(); i++) {
            creatorNouns.add(noun(creators.get(i)), i);
            creatorByShape.putIfAbsent(creators.get(i).path().shape(), creators.get(i));
        }
        topLevelCreators = operations.stream().filter(this::creates)
                .filter(operation -> !operation.path().hasValues() && !login.isPart(operation)).toList();
        for (int i = 0; i < topLevelCreators.size(); i++) {
            topLevelNouns.add(noun(topLevelCreators.get(i)), i);
        }
        for (ApiOperation put : operations.stream().filter(this::isCreatingPut).toList()) {
            putCreatorKeys.add(put.key());
            put.path().first(put.path().size() - 1).noun().ifPresent(noun -> putCreatorByNoun.putIfAbsent(noun, put));
        }
    }

    private void addPath(ApiOperation operation) {
        List<String> shape = operation.path().shape();
        byShape.computeIfAbsent(shape, _ -> new ArrayList<>()).add(operation);
        for (int size = 0; size < shape.size(); size++) {
            belowShape.computeIfAbsent(shape.subList(0, size), _ -> new ArrayList<>()).add(operation);
        }
    }

    private Stream<ApiOperation> at(UrlPath path) {
        return byShape.getOrDefault(path.shape(), List.of()).stream();
    }

    private Stream<ApiOperation> below(UrlPath path) {
        return belowShape.getOrDefault(path.shape(), List.of()).stream();
    }

    /** Returns the noun for the things that an operation creates. */
    String noun(ApiOperation creator) {
        return creator.path().noun().orElse("item");
    }

    boolean creates(ApiOperation operation) {
        boolean isCreatingPost = operation.has("POST") && operation.path().mayCreate();
        return isCreatingPost || login.registration().equals(Optional.of(operation));
    }

    /** Returns true for a PUT that creates the thing at its path, under a name that the client chooses. */
    boolean createsByName(ApiOperation operation) {
        return putCreatorKeys.contains(operation.key());
    }

    private boolean isCreatingPut(ApiOperation operation) {
        UrlPath path = operation.path();
        if (!operation.has("PUT") || !path.endsWithValue() || login.isPart(operation)) {
            return false;
        }
        UrlPath parent = path.first(path.size() - 1);
        if (creatorAt(parent).isPresent()) {
            return false;
        }
        if (operation.details().get("responses").has("201")) {
            return true;
        }
        // A value that no other operation reads or deletes is an argument, as in /orders/{id}/status/{status}.
        boolean isUsedByOthers = Stream.concat(at(path), below(path)).anyMatch(other -> !other.equals(operation))
                || at(parent).anyMatch(other -> other.has("GET"));
        return isUsedByOthers && creatorFor(path).isEmpty();
    }

    /** Returns the PUT that creates the thing at a path. */
    Optional<ApiOperation> putCreatorAt(UrlPath path) {
        return at(path).filter(this::createsByName).findFirst();
    }

    /** Returns the PUT that creates the thing to which a member such as {@code sourceName} refers. */
    Optional<ApiOperation> putCreatorOf(String member) {
        return Nouns.ofName(KEY_ENDING.matcher(member).replaceFirst("")).map(putCreatorByNoun::get);
    }

    /** Returns the operation that creates the things whose ids follow a path. */
    Optional<ApiOperation> creatorAt(UrlPath parent) {
        return Optional.ofNullable(creatorByShape.get(parent.shape()));
    }

    /** Returns the operation that creates the thing at a path. */
    Optional<ApiOperation> creatorFor(UrlPath path) {
        UrlPath parent = path.endsWithValue() ? path.first(path.size() - 1) : path;
        return creatorAt(parent).or(() -> parent.noun().flatMap(this::creatorOf));
    }

    Optional<ApiOperation> creatorOf(String wanted) {
        return creatorByNoun.computeIfAbsent(wanted, _ -> firstCreator(creatorNouns.of(wanted))
                .or(() -> firstCreator(creatorNouns.generalizing(wanted)))
                .or(() -> firstCreator(wanted.matches(KINDS_OF_USER) ? creatorNouns.of("user") : List.of()))
                .or(() -> firstCreator(creatorNouns.endingWith(wanted))));
    }

    private Optional<ApiOperation> firstCreator(List<Integer> positions) {
        return positions.stream().findFirst().map(creators::get);
    }

    /**
     * Returns the operations that need no other thing, and create one whose noun is the first words of a longer noun.
     * If only one operation needs no other thing, returns that whatever it creates.
     */
    List<ApiOperation> topLevelCreatorsFor(String noun) {
        if (topLevelCreators.size() == 1) {
            return topLevelCreators;
        }
        return IntStream.range(1, noun.length()).filter(end -> Character.isUpperCase(noun.charAt(end)))
                .mapToObj(end -> topLevelNouns.of(noun.substring(0, end))).flatMap(List::stream).sorted()
                .map(topLevelCreators::get).toList();
    }

    /** Returns true if a POST or a PUT at or below a path may create a thing with an id that the client chooses. */
    boolean isWrittenAt(UrlPath path) {
        return Stream.concat(at(path), below(path)).anyMatch(other -> other.has("POST") || other.has("PUT"));
    }

    /** Returns the POST operations on the parents of a path, outermost first. */
    List<ApiOperation> postsAbove(UrlPath path) {
        return IntStream.range(0, path.size()).mapToObj(path::first).flatMap(this::at)
                .filter(operation -> operation.has("POST")).toList();
    }

    /** Returns true if an operation creates users other than the login's, whom paths identify by a credential. */
    boolean createsOtherUser(ApiOperation creator, String credential) {
        // A POST without a password, such as one that adds a member, refers to a user who must exist already.
        if (!creates(creator) || login.isPart(creator) || !ApiLogin.hasPassword(login.document(), creator)) {
            return false;
        }
        UrlPath parent = creator.path();
        return below(parent).map(other -> other.path().segments().get(parent.size())).filter(UrlPath::isValue)
                .flatMap(segment -> ApiLogin.credential(segment.replaceAll("[{}]", "")).stream())
                .anyMatch(credential::equals);
    }

    /** Returns true if other operations take the ids of the things that an operation creates, or list the things. */
    boolean createsResource(ApiOperation operation) {
        if (!creates(operation)) {
            return false;
        }
        UrlPath path = operation.path();
        return !path.hasValues() || below(path).findAny().isPresent();
    }
}
