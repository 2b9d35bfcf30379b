package dev.heddle.akka.http;

import java.util.regex.Pattern;

/** The form of an HTTP request as text. Unlike its neighbors, this class can be loaded without akka-http. */
public final class RequestText {
    /** The groups are the method, the port, the path and the body. */
    static final Pattern FORM = Pattern.compile(
            "(GET|HEAD|POST|PUT|DELETE|PATCH|OPTIONS) (?::([0-9]{1,5}))?(/\\S*)(?: (.*))?", Pattern.DOTALL);

    private RequestText() {}

    /** Returns true if a client's command is an HTTP request. */
    public static boolean matches(Object command) {
        return command instanceof String text && FORM.matcher(text).matches();
    }
}
