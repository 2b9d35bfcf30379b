package dev.heddle.requests.draft;

import dev.heddle.requests.document.DataTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A variable that gets its value from a reply.
 *
 * @param expression the value in IntelliJ's syntax, such as {@code response.body.user.token}
 * @param guess present if no author has written this capture, so that a real reply may correct it
 */
public record ReplyCapture(String variable, String expression, Optional<Guess> guess) {
    public static final String BODY = "response.body";
    /** A pattern for the names of members that can be quoted in a script without any escape. */
    public static final String PLAIN_KEY = "[\\p{L}\\p{N}_$@:./ -]+";

    private static final int MAX_DEPTH = 3;

    /**
     * The knowledge that is needed to correct a capture.
     *
     * @param fields patterns for the name of the wanted member, the best one first
     * @param fallback the variable's value if the reply has no such member
     */
    public record Guess(List<String> fields, String fallback) {

        public static Guess ofToken() {
            return new Guess(List.of("access_?token", "token", "jwt(_?token)?", "(id|auth|bearer|session)_?token",
                    "api_?key", "session_?id"), "replace-with-a-token");
        }

        public static Guess ofId(String noun, String fallback) {
            return new Guess(List.of("_?id", noun + "_?id", "uu?id|guid", "slug", noun + "_?(number|code|key)"),
                    fallback);
        }

        /** Returns the path to the best member of a sample of the reply. A shorter path is better. */
        public Optional<List<String>> findIn(DataTree reply) {
            List<List<String>> level = List.of(List.of());
            for (int depth = 0; depth < MAX_DEPTH; depth++) {
                level = childrenOf(level, reply);
                for (String field : fields) {
                    for (List<String> path : level) {
                        if (path.get(depth).matches("(?i)" + field) && at(reply, path).isScalar()) {
                            return Optional.of(path);
                        }
                    }
                }
            }
            return Optional.empty();
        }

        /** Returns the paths to the members of the objects at some paths. */
        private static List<List<String>> childrenOf(List<List<String>> paths, DataTree tree) {
            List<List<String>> children = new ArrayList<>();
            for (List<String> path : paths) {
                for (String key : at(tree, path).members().keySet()) {
                    if (key.matches(PLAIN_KEY)) {
                        children.add(Stream.concat(path.stream(), Stream.of(key)).toList());
                    }
                }
            }
            return children;
        }

        private static DataTree at(DataTree tree, List<String> path) {
            return path.isEmpty() ? tree : at(tree.get(path.get(0)), path.subList(1, path.size()));
        }
    }

    /** Returns a capture of the best member in a sample of the reply, or else of a member with a usual name. */
    public static ReplyCapture guessed(String variable, Guess guess, DataTree sample, String usual) {
        List<String> fallback = List.of(usual.matches(PLAIN_KEY) ? usual : "id");
        return new ReplyCapture(variable, ofMember(guess.findIn(sample).orElse(fallback)), Optional.of(guess));
    }

    static String ofMember(List<String> path) {
        return path.stream().map(ReplyCapture::accessTo).collect(Collectors.joining("", BODY, ""));
    }

    /** Returns the end of an expression that reads a member with a {@link #PLAIN_KEY}. */
    public static String accessTo(String key) {
        return key.matches("[a-zA-Z_]\\w*") ? "." + key : "[\"" + key + "\"]";
    }

    /** Returns this capture as a real reply suggests it, or nothing if the reply lacks the value. */
    Optional<ReplyCapture> correctedBy(String body) {
        if (guess.isEmpty()) {
            return Optional.of(this);
        }
        Optional<String> member = guess.get().findIn(DataTree.ofBody(body)).map(ReplyCapture::ofMember);
        if (member.isPresent()) {
            return Optional.of(new ReplyCapture(variable, member.get(), guess));
        }
        // A reply such as "created" is a message, but one with a digit is a value.
        boolean isBareValue = body.strip().matches("\"?(?=.*\\d|MASKED)[\\w.=+/-]+\"?");
        return isBareValue ? Optional.of(new ReplyCapture(variable, BODY, guess)) : Optional.empty();
    }

    /** Returns a capture from the first thing in a reply that is a list or a page, if the thing has the value. */
    Optional<ReplyCapture> inList(String body) {
        DataTree reply = DataTree.ofBody(body);
        List<String> path = reply.members().keySet().stream().filter(key -> key.matches(PLAIN_KEY))
                .filter(key -> reply.get(key).isList()).limit(1).toList();
        DataTree first = Guess.at(reply, path).firstItem();
        return guess.flatMap(wanted -> wanted.findIn(first)).filter(member -> member.size() == 1)
                .map(member -> new ReplyCapture(variable,
                        ofMember(path) + "[0]" + ofMember(member).substring(BODY.length()), Optional.empty()));
    }

    /** Returns true if the captured member is named like an id, which no edit changes. */
    boolean isId() {
        return expression.matches("(?i).*id");
    }

    /** Returns true if a reply's body has the captured member. */
    boolean isIn(String body) {
        List<String> path = Stream.of(expression.split("\\.")).skip(2).toList();
        return expression.startsWith(BODY + ".") && Guess.at(DataTree.ofBody(body), path).isScalar();
    }

    String statement() {
        return "client.global.set(\"" + variable + "\", " + expression + ");";
    }
}
