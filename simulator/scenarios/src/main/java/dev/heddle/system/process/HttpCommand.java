package dev.heddle.system.process;

import dev.heddle.jvm.net.Connection;
import dev.heddle.system.http.HttpMessage;
import dev.heddle.system.http.HttpParser;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A client's HTTP request as text: {@code POST :8080/seats/7 [Authorization: Bearer 42] {"customer": "ann"}}. The port,
 * the headers and the body are optional.
 *
 * @param port the server port, or 0 if the text does not specify one
 */
public record HttpCommand(String method, int port, String path, Map<String, String> headers, String body) {

    private static final Pattern HEADER = Pattern.compile(" \\[([A-Za-z][\\w-]*): ([^\\]]*)\\]");
    private static final Pattern FORM = Pattern.compile("(?<method>GET|HEAD|POST|PUT|DELETE|PATCH|OPTIONS)"
            + " (:(?<port>[0-9]{1,5}))?(?<path>/\\S*)(?<headers>(" + HEADER + ")*)( (?<body>.*))?", Pattern.DOTALL);

    /** Returns the request that a client's command represents, or null if the command is not a request. */
    public static HttpCommand of(Object command) {
        Matcher form = FORM.matcher(command instanceof String text ? text : "");
        if (!form.matches()) {
            return null;
        }
        Map<String, String> headers = HttpMessage.newHeaders();
        HEADER.matcher(form.group("headers")).results().forEach(one -> headers.put(one.group(1), one.group(2)));
        return new HttpCommand(form.group("method"), Integer.parseInt(Objects.toString(form.group("port"), "0")),
                form.group("path"), headers, Objects.toString(form.group("body"), ""));
    }

    /**
     * Sends the request over a new connection, and closes the connection after the response.
     *
     * @param turnedAway runs if the server closes the connection without reading the request
     * @param replied receives the response; it is not called if the connection breaks first
     */
    public void send(Connection connection, int serverPort, Runnable turnedAway, Consumer<HttpMessage> replied) {
        HttpParser parser = new HttpParser(method.equals("HEAD"));
        connection.onChange(() -> {
            parser.add(connection.takeBytes());
            if (connection.hasInputEnded()) {
                parser.end();
            }
            HttpMessage response = parser.next();
            if (response != null) {
                connection.onChange(() -> {});
                connection.close();
                replied.accept(response);
            } else if (connection.wasTurnedAway()) {
                turnedAway.run();
            }
        });
        Map<String, String> all = HttpMessage.newHeaders();
        all.put("Host", "localhost:" + serverPort);
        all.putAll(headers);
        connection.writeAll(HttpMessage.of(method + " " + path + " HTTP/1.1", all, body).bytes());
    }
}
