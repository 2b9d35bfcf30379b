package dev.heddle.requests.draft;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A request of a draft.
 *
 * @param comments the title, followed by comments such as {@code @name login}
 * @param obstacle the reason why the request is commented out, if it is
 */
public record DraftRequest(List<String> comments, DraftMessage message, List<ReplyCapture> captures,
        Optional<String> obstacle) {
    private static final Pattern NAME = Pattern.compile("@name[\\s=]+([\\w-]+)");

    public static DraftRequest of(String title, DraftMessage message, List<ReplyCapture> captures) {
        return new DraftRequest(List.of(title.replaceAll("\\s+", " ").strip()), message, captures, Optional.empty());
    }

    public boolean isActive() {
        return obstacle.isEmpty();
    }

    public String title() {
        return comments.get(0);
    }

    public DraftRequest commentedOut(String reason) {
        return new DraftRequest(comments, message, captures, obstacle.or(() -> Optional.of(reason)));
    }

    public DraftRequest withComment(String comment) {
        return new DraftRequest(Stream.concat(comments.stream(), Stream.of(comment)).toList(), message, captures,
                obstacle);
    }

    DraftRequest with(DraftMessage other) {
        return new DraftRequest(comments, other, captures, obstacle);
    }

    DraftRequest withCaptures(List<ReplyCapture> others) {
        return new DraftRequest(comments, message, others, obstacle);
    }

    boolean has(String method) {
        return message.method().equals(method);
    }

    /** Returns the variables that this request needs. */
    List<String> uses() {
        return Placeholders.in(String.join("\n", message.lines()));
    }

    /** Returns the variables that this request sets, and the name by which others refer to its reply. */
    List<String> provides() {
        Stream<String> names = NAME.matcher(String.join("\n", comments)).results().map(name -> name.group(1));
        return Stream.concat(captures.stream().map(ReplyCapture::variable), names).toList();
    }

    /** Returns a request that needs nothing, and provides one variable or name in the way that this request does. */
    DraftRequest onlyProviding(String variable) {
        return new DraftRequest(comments, new DraftMessage("GET", "/", List.of(), ""),
                captures.stream().filter(capture -> capture.variable().equals(variable)).toList(), obstacle);
    }

    List<String> lines() {
        List<String> code = new ArrayList<>(message.lines());
        if (captures.size() == 1) {
            code.addAll(List.of("", "> {% " + captures.get(0).statement() + " %}"));
        } else if (!captures.isEmpty()) {
            code.addAll(List.of("", "> {%"));
            captures.forEach(capture -> code.add("    " + capture.statement()));
            code.add("%}");
        }
        List<String> lines = new ArrayList<>(List.of(("### " + title()).strip()));
        // A second sign keeps a directive such as @name from applying.
        comments.stream().skip(1).forEach(comment -> lines.add((isActive() ? "# " : "# # ") + comment));
        obstacle.filter(reason -> !reason.isEmpty()).ifPresent(reason -> lines.add("# # " + reason));
        code.forEach(line -> lines.add(isActive() ? line : ("# " + line).strip()));
        return lines;
    }
}
