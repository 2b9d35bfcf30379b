package dev.heddle.requests.route;

import dev.heddle.requests.route.SourceCode.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A directive of Akka HTTP or Pekko HTTP that matches a path or a method.
 *
 * @param path the segments that it matches, each after a slash; empty if they are not certain
 * @param scope the code of its inner routes, which is empty if the directive is applied elsewhere
 */
record RouteDirective(String name, Optional<String> path, Span scope) {
    private static final Pattern NAME = Pattern.compile("(?:(?<![\\w.])(?<!def\\s)|(?<=Directives\\.))"
            + "(path|pathPrefix|rawPathPrefix|pathSuffix|pathEnd|pathEndOrSingleSlash|pathSingleSlash"
            + "|get|post|put|patch|delete)(?=\\s*[({&|)])");
    private static final Pattern TAKES_MATCHER = Pattern.compile("path|pathPrefix|rawPathPrefix|pathSuffix");
    private static final Pattern VALUE = Pattern.compile("(PathMatchers\\.)?(Segment|IntNumber|LongNumber|JavaUUID"
            + "|Remaining|segment\\(\\)|(integer|long|uuid)Segment\\(\\))|\".*\"\\.r");
    private static final Pattern JAVA_STEP = Pattern.compile("(?:PathMatchers\\.)?(?:segment|slash|concat)\\((.+)\\)");
    private static final Pattern INNER_ROUTE = Pattern.compile("(?s)\\s*\\(\\)\\s*->.*|.*::.*|.*\\bcomplete.*");

    boolean isMethod() {
        return name.matches("get|post|put|patch|delete");
    }

    boolean isPrefix() {
        return name.endsWith("Prefix");
    }

    boolean endsPath() {
        return !isMethod() && !isPrefix();
    }

    /** Returns the directives of a file, in order. */
    static List<RouteDirective> in(SourceCode source) {
        List<RouteDirective> directives = new ArrayList<>();
        for (MatchResult name : source.find(NAME, source.all())) {
            if (!TAKES_MATCHER.matcher(name.group(1)).matches()) {
                withoutMatcher(source, name).ifPresent(directives::add);
            } else if (source.isNext(name.end(), "(")) {
                directives.add(withMatcher(source, name));
            }
        }
        return directives;
    }

    private static Optional<RouteDirective> withoutMatcher(SourceCode source, MatchResult name) {
        Span scope = scopeAfter(source, name.end());
        boolean isOtherCall = source.isNext(name.end(), "(") && !INNER_ROUTE.matcher(source.code(scope)).matches();
        if (isOtherCall || scope.start() == scope.end()) {
            return Optional.empty();
        }
        return Optional.of(new RouteDirective(name.group(1),
                Optional.of(name.group(1).equals("pathSingleSlash") ? "/" : ""), scope));
    }

    private static RouteDirective withMatcher(SourceCode source, MatchResult name) {
        Span list = source.inside(name.end());
        List<Span> arguments = source.split(list, ',');
        boolean isJava = arguments.size() > 1;
        Span scope = isJava ? new Span(arguments.get(1).start(), list.end()) : scopeAfter(source, list.end() + 1);
        boolean isAlternative = source.isNext(list.end() + 1, "|")
                || source.code().substring(Math.max(0, name.start() - 2), name.start()).contains("|");
        if (isAlternative || !name.group(1).matches("path|pathPrefix")) {
            return new RouteDirective(name.group(1), Optional.empty(), scope);
        }
        if (source.code(arguments.get(0)).contains("->")) {
            // Java's path(id -> route) matches one segment.
            return new RouteDirective(name.group(1), Optional.of("/{id}"), list);
        }
        return new RouteDirective(name.group(1), segments(source, arguments.get(0), isJava), scope);
    }

    /** Returns the block that follows a directive, or the conjunction of which it is a part. */
    private static Span scopeAfter(SourceCode source, int end) {
        int position = end;
        if (source.isNext(position, "&|)")) {
            position = source.endOfBlock(position) + 1;
        }
        return source.isNext(position, "({") ? source.inside(position) : new Span(end, end);
    }

    private static Optional<String> segments(SourceCode source, Span matcher, boolean isJava) {
        StringBuilder path = new StringBuilder();
        String previous = "";
        for (Span part : source.split(matcher, isJava ? '.' : '/')) {
            String text = source.text(part);
            if (text.startsWith("concat(") && !previous.equals("slash()")) {
                return Optional.empty();
            }
            previous = text;
            Matcher step = JAVA_STEP.matcher(text);
            String segment = step.matches() ? step.group(1) : text;
            if (VALUE.matcher(segment).matches()) {
                path.append("/{id}");
            } else if (SourceCode.literal(segment).filter(word -> !word.contains("/")).isPresent()) {
                path.append('/').append(SourceCode.literal(segment).get());
            } else if (!segment.matches("PathMatchers|slash\\(\\)")) {
                return Optional.empty();
            }
        }
        return Optional.of(path.toString());
    }
}
