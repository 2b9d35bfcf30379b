package dev.heddle.akka.http;

import java.util.regex.Pattern;

/** The form of an HTTP request as text. This class can be loaded even if akka-http is missing. */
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
