package dev.heddle.requests;

import dev.heddle.requests.draft.OwnServer;
import dev.heddle.requests.draft.RouteIndex;
import dev.heddle.requests.route.HttpRoute;
import dev.heddle.requests.route.SourceRoutes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The HTTP interface of a service, as its configuration, libraries and sources show it. */
record ServiceInterface(ServiceFacts service) {
    private static final String CONTEXT_PATH = "server\\.(servlet\\.)?context-?path|spring\\.webflux\\.base-?path"
            + "|play\\.http\\.context|quarkus\\.http\\.root-path";
    private static final String SERVLET_PATH = "spring\\.mvc\\.servlet\\.path|quarkus\\.rest(easy)?\\.path";
    private static final String OTHER_PORT = ".*(management|metrics|grpc|remote).*port";
    /** Matches Javalin's setting, which is in the code. The group is the path. */
    private static final Pattern JAVALIN_CONTEXT_PATH =
            Pattern.compile("(?m)^[^/\n]*\\.contextPath\\s*=\\s*\"([^\"$]*)\"\\h*(?:[;)}]|//|$)");
    /** The usual paths of the OpenAPI document, by the pattern for the library that serves it. */
    private static final List<Map.Entry<String, List<String>>> DOCUMENT_PATHS = List.of(
            Map.entry("springdoc-openapi.*", List.of("/v3/api-docs")),
            Map.entry("springfox-.*", List.of("/v3/api-docs", "/v2/api-docs")),
            Map.entry(".*(smallrye|microprofile|helidon|javalin).*open-?api.*", List.of("/q/openapi", "/openapi")),
            Map.entry("swagger-(akka|pekko)-http", List.of("/api-docs/swagger.json")),
            Map.entry("swagger-(jaxrs|jersey).*|dropwizard-swagger", List.of("/openapi.json", "/swagger.json")),
            Map.entry(".*(swagger-play|play-swagger).*", List.of("/swagger.json", "/assets/swagger.json")),
            Map.entry("tapir-(swagger|redoc).*", List.of("/docs/docs.yaml")));

    OwnServer server() throws IOException {
        ModuleFiles files = service.files();
        List<String> sources = new ArrayList<>();
        for (Path file : files.named(ModuleFiles.SOURCE)) {
            sources.add(files.read(file));
        }
        String prefix = prefix(CONTEXT_PATH) + prefix(SERVLET_PATH) + javalinPrefix(sources);
        Map<String, String> routers = new HashMap<>();
        for (Path file : files.named("(.*\\.)?routes")) {
            routers.putIfAbsent(file.getFileName().toString(), files.read(file));
        }
        String router = service.setting("play\\.http\\.router").orElse("router.Routes");
        List<HttpRoute> routes =
                SourceRoutes.in(sources, routers, router).stream().map(route -> route.below(prefix)).toList();
        Optional<String> port = port(routes);
        if (service.setting(OTHER_PORT).isPresent()) {
            // A request for a port on which nothing listens could reach the other server.
            port = port.or(this::defaultPort);
        }
        return new OwnServer(port, defaultPort(), prefix, new RouteIndex(routes));
    }

    /** Returns the paths at which the running service may serve an OpenAPI document. */
    List<String> documentPaths(OwnServer server) {
        Stream<String> configured =
                service.setting("springdoc\\.api-docs\\.path|quarkus\\.smallrye-openapi\\.path").stream();
        Stream<String> usual = DOCUMENT_PATHS.stream().filter(library -> service.uses(library.getKey()))
                .flatMap(library -> library.getValue().stream());
        Stream<String> routed = server.routes().all().stream().filter(HttpRoute::isComplete).map(HttpRoute::target)
                .filter(path -> path.matches("(?i).*/((openapi|swagger)\\.(json|ya?ml)|openapi|api-docs)"));
        return Stream.concat(Stream.concat(configured, usual).map(server.contextPath()::concat), routed).distinct()
                .toList();
    }

    /** Returns the header in which the service expects its CSRF token, unless only a reply can tell. */
    Optional<String> csrfHeader() {
        return service.setting("play\\.filters\\.csrf\\.header\\.name|quarkus\\.rest-csrf\\.token-header-name")
                .or(() -> service.uses("play-server") ? Optional.of("Csrf-Token") : Optional.empty());
    }

    private String prefix(String setting) {
        return service.setting(setting).map(ServiceInterface::asPrefix).orElse("");
    }

    private String javalinPrefix(List<String> sources) {
        if (!service.uses("javalin")) {
            return "";
        }
        return sources.stream().flatMap(source -> JAVALIN_CONTEXT_PATH.matcher(source).results())
                .map(found -> asPrefix(found.group(1))).findFirst().orElse("");
    }

    private static String asPrefix(String path) {
        return ("/" + path).replaceAll("/+", "/").replaceFirst("/$", "");
    }

    /** Returns the port of the HTTP server. A service with several servers may name each port after its resource. */
    private Optional<String> port(List<HttpRoute> routes) {
        if (service.uses("spring-boot")) {
            return service.setting("server\\.port").filter(port -> !port.equals("0"));
        }
        Stream<String> resources = routes.stream().map(route -> route.target().replaceFirst("^/(\\w*).*", "$1"));
        return Stream.concat(Stream.of("http|server|rest"), resources.filter(name -> !name.isEmpty()))
                .flatMap(name -> portNamed(name).stream()).filter(port -> port.matches("[1-9]\\d*")).findFirst();
    }

    private Optional<String> portNamed(String name) {
        String notOfOtherServer = "(?!akka\\.|pekko\\.|.*(grpc|https|metrics|management|client|db|proxy|mail))";
        return service.setting(notOfOtherServer + ".*(" + name + ")[.-]?port");
    }

    private Optional<String> defaultPort() {
        if (service.uses("spring-boot")) {
            // The value 0 asks for a random port.
            return service.setting("server\\.port").isPresent() ? Optional.empty() : Optional.of("8080");
        }
        if (service.uses("quarkus-core")) {
            return Optional.of("8080");
        }
        return service.uses("play-server") ? Optional.of("9000") : Optional.empty();
    }
}
