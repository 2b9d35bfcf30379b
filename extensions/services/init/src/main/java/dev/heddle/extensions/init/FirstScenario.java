package dev.heddle.extensions.init;

import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.InertText;
import dev.heddle.requests.OversizedSourceException;
import dev.heddle.requests.RequestSearch;
import dev.heddle.requests.RequestSearch.FoundRequests;
import dev.heddle.requests.RequestSearch.NewFile;
import dev.heddle.requests.RequestSearch.UsableFile;
import dev.heddle.runner.UsageException;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A starter scenario in a project's own language. It needs no property, as it has a request file. */
public final class FirstScenario {
    private static final int CLUSTER_NODES = 3;
    /** Matches a comment, or a call that adds a request file. The group is the file. */
    private static final Pattern COMMENT_OR_REQUESTS =
            Pattern.compile("(?s)(?<!:)//[^\n]*|(?<!\\S)/\\*.*?\\*/|\\.requests\\(\\s*\"([^\"]+)\"\\s*[,)]");
    private static final Pattern MISSING_NATIVE_CODE =
            Pattern.compile("UnsatisfiedLinkError|NativeLibraryNotFound|SQLiteJDBCLoader");
    private static final String SCALA = """
            import dev.heddle.api.{Fault, Scenario}
            %s
            /** Checks that overlapping requests and faults lead to an outcome that a serial run also has. */
            object %s {
              def scenario: Scenario = {
            %s  }
            }
            """;
    private static final String JAVA = """
            import dev.heddle.api.*;
            %s
            /** Checks that overlapping requests and faults lead to an outcome that a serial run also has. */
            public class %s {
                public static Scenario scenario() {
            %s    }
            }
            """;

    private final MainClass main;
    private final ServiceInspection service;
    private final RequestSearch search;
    private final FoundRequests requests;
    private final boolean scala;
    /** True for a Scala 3 {@code @main} function, whose name makes a poor class name. */
    private final boolean isMainFunction;
    private final List<String> findings = new ArrayList<>();
    private final List<String> servers = new ArrayList<>();
    private final StringBuilder imports = new StringBuilder();
    private final StringBuilder body = new StringBuilder();

    /**
     * Reads a module, without writing any files.
     *
     * @throws UsageException if the module lacks the main class, or its configuration is malformed
     */
    public FirstScenario(MainClass main, BuiltModule module) throws IOException {
        this.main = main;
        service = ServiceInspection.of(module);
        scala = module.scalaVersion().matches("(2\\.13|3)\\..*") && module.files().named(".*\\.(java|scala)").stream()
                .anyMatch(file -> file.toString().endsWith(".scala") && !file.getParent().endsWith("project"));
        try (URLClassLoader loader = module.resources()) {
            String file = main.name().replace('.', '/');
            if (loader.getResource(file + ".class") == null) {
                throw new UsageException(main.notFound());
            }
            isMainFunction =
                    loader.getResource(file + ".tasty") != null && loader.getResource(file + "$.class") == null;
        }
        if (module.scalaVersion().startsWith("2.12") && !module.files().named(".*\\.scala").isEmpty()) {
            findings.add("Scala 2.12, for which Heddle has only its Java API");
        }
        addServers();
        addNodes(service.module.systemProperties());
        search = new RequestSearch(service, Documents.READER);
        requests = keptRequests(findRequests(search));
        if (!search.contextPath().isEmpty()) {
            findings.add("the context path " + search.contextPath());
        }
        addScenario();
    }

    private static FoundRequests findRequests(RequestSearch search) throws IOException {
        try {
            return search.find();
        } catch (OversizedSourceException e) {
            throw new UsageException(e);
        }
    }

    /** Returns the request file that an existing scenario names, whatever else the project has by now. */
    private FoundRequests keptRequests(FoundRequests found) throws IOException {
        Optional<Path> named = COMMENT_OR_REQUESTS.matcher(savedText()).results().map(match -> match.group(1))
                .filter(Objects::nonNull).findFirst().map(Path::of);
        if (named.isEmpty()) {
            return found;
        }
        // The draft is still needed to write this file again, and to correct it while it is unedited.
        if (found instanceof NewFile && named.get().normalize().equals(newRequestFile().normalize())) {
            return found;
        }
        return new UsableFile(named.get());
    }

    /** Returns the scenario as it is on disk, or an empty string if it is not yet written. */
    private String savedText() throws IOException {
        return service.files().read(service.module.project().resolve(file().path()));
    }

    public StartupHints startupHints() throws IOException {
        return new StartupHints(service.sources, savedText());
    }

    /** Returns true if a run's errors show that the service needs SQLite. Many have its driver only as an option. */
    public boolean needsSqlite(String errors) {
        return service.module.uses("sqlite-jdbc") && MISSING_NATIVE_CODE.matcher(errors).find();
    }

    public RequestSearch search() {
        return search;
    }

    public FoundRequests requests() {
        return requests;
    }

    /** Returns the scenario's request file, relative to the project. */
    public Path requestFile() {
        return requests instanceof UsableFile usable ? usable.path() : newRequestFile();
    }

    private Path newRequestFile() {
        return file().path().resolveSibling("requests.http");
    }

    /** Returns false if the request file has nothing to send, and the scenario therefore does not use it yet. */
    public boolean hasRequests() {
        if (requests instanceof NewFile written) {
            return !written.draft().active().isEmpty();
        }
        return true;
    }

    /** Returns a phrase for each fact that the scenario is based on. */
    public List<String> findings() {
        return findings;
    }

    public ScenarioFile file() {
        return new ScenarioFile(main.module().resolve(ScenarioFile.DIRECTORY).resolve(packageName().replace('.', '/'))
                .resolve(simpleName() + (scala ? ".scala" : ".java")));
    }

    public String text() {
        return (packageName().isEmpty() ? "" : statement("package " + packageName()) + "\n")
                + (scala ? SCALA : JAVA).formatted(imports, simpleName(), body.toString().indent(scala ? 4 : 8));
    }

    private String packageName() {
        return main.isOfFramework() ? "" : main.packageName();
    }

    private String simpleName() {
        return (main.isOfFramework() || isMainFunction ? "App" : main.simpleName()) + "Scenario";
    }

    private void addServers() throws IOException {
        service.kafka().ifPresent(address -> addServer("kafka", "Kafka", address, List.of()));
        if (service.postgres().isPresent()) {
            List<String> scripts = service.schema();
            addServer("database", "Postgres", service.postgres().get(),
                    scripts.stream().map(script -> call("script", script)).toList());
            if (!scripts.isEmpty()) {
                findings.add("its tables in " + String.join(", ", scripts));
            }
        }
        service.missingServers().forEach(type -> findings.add(
                "a client library for " + type + ", but no address; if you use it, add " + type + ".at(ADDRESS)"));
    }

    private void addServer(String variable, String type, String address, List<String> calls) {
        findings.add(type + " at " + address);
        servers.add(variable);
        imports.append(statement("import dev.heddle.api." + type.toLowerCase(Locale.ROOT) + "." + type));
        body.append(statement(declare(variable) + chain(type + call("at", address), calls)));
    }

    private void addNodes(Map<String, String> properties) throws IOException {
        // The build may take a value from the environment, and this file will be committed.
        properties.replaceAll((key, value) -> Secrets.mask(key, value));
        if (main.isPlay()) {
            // As in a container, no file remains after a crash. The other settings only guard a real deployment.
            properties.putAll(Map.of("play.server.pidfile.path", "/dev/null",
                    "play.http.secret.key", VariableGuesses.SECRET, "play.filters.hosts.allowed.0", "."));
        }
        if (main.isQuarkus()) {
            properties.putAll(new QuarkusSettings(service.module).forSimulation());
        }
        service.module.configuration().ifPresent(name -> findings.add("the configuration " + name));
        if (properties.containsKey(SpringSettings.ACTIVE)) {
            findings.add("the profile " + properties.get(SpringSettings.ACTIVE));
        }
        // These libraries are on the classpath only during development.
        if (service.module.uses("spring-boot-devtools")) {
            properties.put("spring.devtools.restart.enabled", "false");
        }
        if (service.module.uses("spring-boot-docker-compose")) {
            properties.put("spring.docker.compose.enabled", "false");
        }
        if (service.hasEvolutions()) {
            properties.put("play.evolutions.autoApply", "true");
        }
        List<String> calls = new ArrayList<>();
        properties.forEach((key, value) -> calls.add(call("property", key, value)));
        service.config.variables().forEach((name, value) -> {
            findings.add("the required variable " + name + " (check its value)");
            calls.add(call("env", name, value));
        });
        if (service.isCluster()) {
            findings.add("a cluster");
        }
        int count = service.isCluster() ? CLUSTER_NODES : 1;
        String process = lambda("i", "Scenario.process(\"n\" + i, " + literal(main.name()) + ")");
        body.append(statement(declare("nodes") + chain("Scenario.nodes(" + count + ", " + process, calls) + ")"));
    }

    private void addScenario() throws IOException {
        List<String> calls = new ArrayList<>();
        if (!servers.isEmpty()) {
            calls.add(".uses(" + String.join(", ", servers) + ")");
        }
        if (service.postgres().isPresent() && service.evolutions() > 0) {
            calls.add("// By default, Play cannot restart after an interrupted evolution. Remove this to see that.");
            calls.add(".readyWhen(" + lambda("s", "database.rows(\"SELECT 1 FROM play_evolutions WHERE state ="
                    + " 'applied'\").size() >= " + service.evolutions()) + ")");
        }
        if (!hasRequests()) {
            calls.add("// Uncomment the next line once the file has a request.");
        }
        calls.add((hasRequests() ? "" : "// ") + call("requests", requestFile().toString()));
        calls.add(".tolerates(Fault.CRASH" + (servers.isEmpty() ? "" : ", Fault.SERVICE, Fault.SLOW_SERVICE") + ")");
        body.append(statement(chain((scala ? "" : "return ") + "Scenario.processes(nodes)", calls)));
    }

    // ---- the syntax of the two languages ----

    private String statement(String text) {
        return text + (scala ? "\n" : ";\n");
    }

    private String declare(String variable) {
        return (scala ? "val " : "var ") + variable + " = ";
    }

    private String lambda(String parameter, String result) {
        return parameter + (scala ? " => " : " -> ") + result;
    }

    private String chain(String receiver, List<String> calls) {
        return Stream.concat(Stream.of(receiver), calls.stream())
                .collect(Collectors.joining("\n" + " ".repeat(scala ? 2 : 8)));
    }

    private static String call(String method, String... strings) {
        return Stream.of(strings).map(FirstScenario::literal)
                .collect(Collectors.joining(", ", "." + method + "(", ")"));
    }

    private static String literal(String text) {
        String escaped = text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n").replace("\r", "\\r");
        return '"' + InertText.of(escaped) + '"';
    }
}
