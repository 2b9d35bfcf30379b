package dev.heddle.requests.route;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The routes that Java, Scala and Kotlin sources declare. */
public final class SourceRoutes {
    private SourceRoutes() {}

    /**
     * @param texts the contents of the source files
     * @param routesFiles the contents of Play's routes files, by their names
     * @param router the class of Play's router
     */
    public static List<HttpRoute> in(List<String> texts, Map<String, String> routesFiles, String router) {
        List<SourceCode> sources = texts.stream().map(SourceCode::of).toList();
        // Javalin and Spark have methods with the names of directives.
        List<SourceCode> others = sources.stream().filter(source -> !HandlerRoutes.usesLibrary(source)).toList();
        return Stream.of(AnnotatedRoutes.in(sources), HandlerRoutes.in(sources),
                new PlayRoutes(routesFiles, sources).all(router),
                DirectiveRoutes.in(others)).flatMap(List::stream).distinct().toList();
    }
}
