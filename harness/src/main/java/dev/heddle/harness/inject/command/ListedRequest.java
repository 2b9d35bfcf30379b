package dev.heddle.harness.inject.command;

import dev.heddle.harness.support.text.RequestKinds;
import java.util.List;

/**
 * One request of a {@link RequestList}.
 *
 * @param name the text of its command, which is unique in the list and has no secret
 * @param kind its {@linkplain RequestKinds kind}
 * @param receivers the nodes that accept it
 * @param title the name that its author has given it, or an empty string
 */
public record ListedRequest(
        String name, String kind, Semantics semantics, List<String> receivers, Links links, String title) {
    /** Creates a request without a title. */
    public ListedRequest(String name, String kind, Semantics semantics, List<String> receivers, Links links) {
        this(name, kind, semantics, receivers, links, "");
    }

    /** The promise that a request makes by its form. */
    public enum Semantics {
        /** An HTTP request that changes nothing, such as a GET. */
        READ,
        /** A PUT. */
        REPLACEMENT,
        DELETION,
        /** Any other HTTP request. */
        WRITE,
        /** A message to an actor, with a reply address. */
        ASK,
        /** A message to an actor, which may get no reply. */
        TELL;

        public boolean isHttp() {
            return this != ASK && this != TELL;
        }
    }

    /**
     * The ways in which a request depends on the others.
     *
     * @param needs the names of the earlier requests whose replies it uses
     * @param logins the names of the earlier requests that supply its credentials
     * @param captures true if another request uses its reply
     * @param hasUniqueValues true if it gets new values each time that it is sent
     */
    public record Links(List<String> needs, List<String> logins, boolean captures, boolean hasUniqueValues) {
        public static final Links NONE = new Links(List.of(), List.of(), false, false);
    }

    public boolean isRead() {
        return semantics == Semantics.READ;
    }
}
