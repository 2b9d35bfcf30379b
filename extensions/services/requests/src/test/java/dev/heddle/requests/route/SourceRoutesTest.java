package dev.heddle.requests.route;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SourceRoutesTest {

    @Test
    void otherCallsAreNoRoutes() {
        assertRoutes(List.of(), """
                class App {
                    // path("old", () -> complete("gone"))
                    void find() { query.where().in("customerId", ids); target.path("users").get(); cache.put("/a", b); }
                }""");
    }

    @Test
    void aControllersMappingsAreJoined() {
        assertRoutes(List.of("GET /api/carts", "POST /api/carts/{id}/items [X-User]", "GET /api/carts/find?q={q}",
                "PUT /api/carts/{id}"),
                """
                        @RestController
                        @RequestMapping(value = Paths.API + "/carts", produces = "application/json")
                        public class Carts {
                            @GetMapping List<Cart> all(@RequestParam(required = false) String owner) {}
                            @Operation(summary = "a) b") @PostMapping("{id:\\\\d+}/ignored" + unknown) void no() {}
                            @PostMapping({"{id}/items"})
                            void add(@PathVariable long id, @RequestHeader("X-User") String u) {}
                            @GetMapping(path = "/find") Cart find(@RequestParam final String q) {}
                            @RequestMapping(value = "/{id:[0-9]{1,9}}", method = RequestMethod.PUT) void edit() {}
                            @GetMapping(value = "/live", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
                            Flux<Cart> live() {}
                        }""",
                "class Paths { static final String API = \"/api\"; }",
                "@FeignClient(\"bank\") interface Bank { @GetMapping(\"/rates\") Rates rates(); }");
    }

    @Test
    void aResourceLiesBelowItsApplication() {
        assertRoutes(List.of("GET /v1/pets", "DELETE /v1/pets/{id}"), """
                @Path("pets") public class Pets {
                    @GET public List<Pet> all() {}
                    @DELETE @Path("/{id}") public void remove(@PathParam("id") long id) {}
                }""", "@ApplicationPath(\"/v1\") public class Api extends Application {}");
    }

    @Test
    void javasDirectivesAreNested() {
        assertRoutes(List.of("GET /v2/ping", "POST /v2/carts/{id}"),
                """
                        class App {
                            Route all() {
                                return pathPrefix("v2", () -> concat(path("ping", () -> complete("ok")), carts()));
                            }
                            private Route carts() {
                                return path(PathMatchers.segment("carts").slash().concat(longSegment()),
                                        id -> post(() -> add(id)));
                            }
                        }""");
    }

    @Test
    void aRouteGetsThePrefixBelowWhichAnotherFileNamesIt() {
        assertRoutes(List.of("GET /api/users", "PUT /api/users/{id}/name", "GET /api/admin/tags"), """
                class UserRoutes {
                  val route = pathPrefix("users") {
                    (get & pathEnd) { complete(all) } ~
                      path(IntNumber / "name") { id => put { complete(delete(id)) } } ~
                      path(computed) { get { complete(all) } }
                  }
                }""", """
                class TagRoutes {
                  val route = path("tags") { get { complete(all) } }
                }""", """
                class Server(users: UserRoutes) {
                  val tags = new TagRoutes()
                  val inner = users.route ~ pathPrefix("admin") { tags.route }
                  val all = pathPrefix("api") { inner }
                }""");
    }

    @Test
    void aPrefixForUnknownRoutesMakesAllOthersUncertain() {
        assertRoutes(List.of(), "object A {\n  val ping = path(\"ping\") { complete(\"ok\") }\n}",
                "object B {\n  def serve(inner: Route) = pathPrefix(\"api\") { inner }\n}");
    }

    @Test
    void javalinsGroupsAreNested() {
        assertRoutes(List.of("GET /health", "GET /users", "DELETE /users/{id}"), """
                import io.javalin.Javalin;
                class App { void start() {
                    app.get("/health", context -> context.result(cache.get("state")));
                    app.routes(() -> path("users", () -> { get(Users::all); delete("{id}", Users::remove); }));
                } }""");
    }

    @Test
    void playsRoutersIncludeOthers() {
        String shop = """
                GET  /ping          controllers.Home.ping()
                GET  /assets/*file  controllers.Assets.at(file)
                ->   /v1            api.Routes
                ->   /posts         blog.PostRouter
                """;
        String api = """
                # POST /old       Carts.old
                GET  /carts/:id   Carts.get(id: Long, owner: String, page: Int ?= 1, tag: Option[String])
                """;
        String posts = "class PostRouter { def routes = { case PUT(p\"/${long(id)}\") => edit(id) } }";
        Map<String, String> files = Map.of("routes", "GET /unused a.B.c", "shop.routes", shop, "api.routes", api);

        assertEquals(List.of("GET /ping", "GET /v1/carts/{id}?owner={owner}", "PUT /posts/{id}"),
                lines(SourceRoutes.in(List.of(posts), files, "shop.Routes")));
    }

    private static void assertRoutes(List<String> expected, String... sources) {
        assertEquals(expected, lines(SourceRoutes.in(List.of(sources), Map.of(), "router.Routes")));
    }

    private static List<String> lines(List<HttpRoute> routes) {
        return routes.stream().map(route -> route.method() + " " + route.target()
                + (route.headers().isEmpty() ? "" : " " + route.headers())).toList();
    }
}
