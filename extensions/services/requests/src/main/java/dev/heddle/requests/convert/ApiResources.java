package dev.heddle.requests.convert;

import dev.heddle.requests.convert.OpenApiDocument.ApiOperation;
import dev.heddle.requests.draft.Nouns;
import dev.heddle.requests.draft.UrlPath;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/** The operations of a document that create things. */
record ApiResources(List<ApiOperation> operations, ApiLogin login) {
    private static final String KINDS_OF_USER = "author|owner|creator|buyer|seller|assignee|member|customer";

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
        boolean isUsedByOthers = operations.stream().filter(other -> !other.equals(operation))
                .anyMatch(other -> other.path().startsLike(path)
                        || (other.has("GET") && other.path().shape().equals(parent.shape())));
        return isUsedByOthers && creatorFor(path).isEmpty();
    }

    /** Returns the PUT that creates the thing at a path. */
    Optional<ApiOperation> putCreatorAt(UrlPath path) {
        return operations.stream().filter(operation -> operation.path().shape().equals(path.shape()))
                .filter(this::createsByName).findFirst();
    }

    /** Returns the PUT that creates the thing to which a member such as {@code sourceName} refers. */
    Optional<ApiOperation> putCreatorOf(String member) {
        Optional<String> noun =
                Nouns.ofName(member.replaceFirst("(?<=.)(Name|Id|Key|Code|[_-](name|id|key|code))$", ""));
        return operations.stream().filter(operation -> operation.path().endsWithValue())
                .filter(operation -> noun.isPresent() && nounBeforeName(operation).equals(noun))
                .filter(this::createsByName).findFirst();
    }

    private static Optional<String> nounBeforeName(ApiOperation put) {
        return put.path().first(put.path().size() - 1).noun();
    }

    /** Returns the operation that creates the things whose ids follow a path. */
    Optional<ApiOperation> creatorAt(UrlPath parent) {
        return creator(operation -> operation.path().shape().equals(parent.shape()));
    }

    /** Returns the operation that creates the thing at a path. */
    Optional<ApiOperation> creatorFor(UrlPath path) {
        UrlPath parent = path.endsWithValue() ? path.first(path.size() - 1) : path;
        return creatorAt(parent).or(() -> parent.noun().flatMap(this::creatorOf));
    }

    Optional<ApiOperation> creatorOf(String wanted) {
        return creator(operation -> noun(operation).equalsIgnoreCase(wanted))
                .or(() -> creator(operation -> Nouns.isKindOf(wanted, noun(operation))))
                .or(() -> creator(operation -> wanted.matches(KINDS_OF_USER) && noun(operation).equals("user")))
                .or(() -> creator(operation -> noun(operation).toLowerCase(Locale.ROOT).endsWith(wanted)));
    }

    /** Returns the operations that create things without needing another thing, other than the login's user. */
    List<ApiOperation> topLevelCreators() {
        return operations.stream().filter(this::creates)
                .filter(operation -> !operation.path().hasValues() && !login.isPart(operation)).toList();
    }

    /** Returns true if a POST or a PUT at or below a path may create a thing with an id that the client chooses. */
    boolean isWrittenAt(UrlPath path) {
        return operations.stream().filter(operation -> operation.has("POST") || operation.has("PUT"))
                .anyMatch(operation -> operation.path().startsLike(path));
    }

    /** Returns the POST operations on the parents of a path, outermost first. */
    List<ApiOperation> postsAbove(UrlPath path) {
        return operations.stream().filter(operation -> operation.has("POST") && operation.path().size() < path.size())
                .filter(operation -> path.first(operation.path().size()).shape().equals(operation.path().shape()))
                .sorted(Comparator.comparingInt(operation -> operation.path().size())).toList();
    }

    /** Returns true if an operation creates users other than the login's, whom paths identify by a credential. */
    boolean createsOtherUser(ApiOperation creator, String credential) {
        // A POST without a password, such as one that adds a member, refers to a user who must exist already.
        if (!creates(creator) || login.isPart(creator) || !ApiLogin.hasPassword(login.document(), creator)) {
            return false;
        }
        UrlPath parent = creator.path();
        return operations.stream().map(ApiOperation::path)
                .filter(path -> path.size() > parent.size() && path.first(parent.size()).shape().equals(parent.shape()))
                .map(path -> path.segments().get(parent.size())).filter(UrlPath::isValue)
                .flatMap(segment -> ApiLogin.credential(segment.replaceAll("[{}]", "")).stream())
                .anyMatch(credential::equals);
    }

    /** Prefers the registration, because a client may usually change only its own user, and then a short path. */
    private Optional<ApiOperation> creator(Predicate<ApiOperation> wanted) {
        return operations.stream().filter(this::creates).filter(wanted).min(Comparator
                .comparing((ApiOperation operation) -> !login.isPart(operation))
                .thenComparingInt(operation -> operation.path().size()));
    }

    /** Returns true if other operations take the ids of the things that an operation creates, or list the things. */
    boolean createsResource(ApiOperation operation) {
        if (!creates(operation)) {
            return false;
        }
        UrlPath path = operation.path();
        return !path.hasValues() || operations.stream().map(ApiOperation::path)
                .anyMatch(other -> other.size() > path.size() && other.first(path.size()).shape().equals(path.shape()));
    }
}
