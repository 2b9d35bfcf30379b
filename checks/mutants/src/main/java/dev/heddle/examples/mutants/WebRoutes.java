package dev.heddle.examples.mutants;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A router for the JDK's HTTP server, with a thread for each request. */
final class WebRoutes {
    interface Action {
        WebReply handle(WebRequest request) throws Exception;
    }

    private record Binding(Pattern pattern, Action action) {}

    private final List<Binding> bindings = new ArrayList<>();

    /** Adds a route, given as a method and a path in which an asterisk stands for one segment. */
    WebRoutes on(String route, Action action) {
        bindings.add(new Binding(Pattern.compile(route.replace("*", "([^/]+)")), action));
        return this;
    }

    void serve() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.setExecutor(Executors.newCachedThreadPool());
        server.createContext("/", this::respond);
        server.start();
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            WebReply reply = dispatch(exchange);
            byte[] body = reply.body().getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", reply.contentType());
            exchange.sendResponseHeaders(reply.status(), body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private WebReply dispatch(HttpExchange exchange) throws IOException {
        String target = exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath();
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8).strip();
        for (Binding binding : bindings) {
            Matcher path = binding.pattern().matcher(target);
            if (path.matches()) {
                return run(binding.action(), new WebRequest(path, body));
            }
        }
        return WebReply.text(404, "no such route");
    }

    private static WebReply run(Action action, WebRequest request) {
        try {
            return action.handle(request);
        } catch (RefusedRequest refused) {
            return refused.reply();
        } catch (IllegalArgumentException malformed) {
            return WebReply.text(400, "malformed request");
        } catch (Exception e) {
            System.err.println("request failed: " + e);
            return WebReply.text(500, "internal error");
        }
    }
}
