package dev.heddle.akka.http;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import java.util.regex.Matcher;

/**
 * A client's HTTP request as text: {@code POST /seats/7 {"customer": "ann"}}.
 *
 * @param port the port of the server, or 0 if the text names none
 */
record HttpCommand(int port, HttpRequest request) {
    /** Reads a text for which {@link RequestText#matches} returns true. */
    static HttpCommand parse(String text) {
        Matcher form = RequestText.FORM.matcher(text);
        if (!form.matches()) {
            throw new IllegalArgumentException(text);
        }
        HttpRequest request = HttpRequest.create("http://node" + form.group(3))
                .withMethod(HttpMethods.lookup(form.group(1)).get());
        String body = form.group(4);
        return new HttpCommand(form.group(2) == null ? 0 : Integer.parseInt(form.group(2)), body == null ? request
                : body.matches("(?s)[\\[{].*") ? request.withEntity(ContentTypes.APPLICATION_JSON, body)
                : request.withEntity(ContentTypes.TEXT_PLAIN_UTF8, body));
    }
}
