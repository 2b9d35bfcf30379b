package dev.heddle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.extensions.init.BuiltModule;
import dev.heddle.extensions.init.FirstScenario;
import dev.heddle.extensions.init.MainChoice;
import dev.heddle.extensions.init.ProjectBuild;
import dev.heddle.requests.RequestSearch.NewFile;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.process.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InitCommandTest {
    private static final String SCENARIO = "src/heddle/shop/AppScenario.java";
    private static final String REQUESTS = "src/heddle/shop/requests.http";
    /** A server that creates a note with the id 5, and serves its own description. */
    private static final String NOTES = """
            var server = com.sun.net.httpserver.HttpServer.create(new java.net.InetSocketAddress(8080), 0);
            server.createContext("/", exchange -> {
                String[] reply = (switch (exchange.getRequestMethod() + " " + exchange.getRequestURI()) {
                    case "POST /notes" -> "201 {'note': {'id': 5}}";
                    case "GET /notes/5" -> "200 {}";
                    case "GET /v3/api-docs" ->
                        "200 {'openapi': '3.0.1', 'paths': {'/notes/{id}': {'get': {}}, '/notes': {'post': {}}}}";
                    default -> "405 {'error': 'read-only', 'password': 'hunter2'}";
                }).replace('\\'', '"').split(" ", 2);
                exchange.sendResponseHeaders(Integer.parseInt(reply[0]), reply[1].length());
                exchange.getResponseBody().write(reply[1].getBytes());
                exchange.close();
            });
            server.start();""";
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    @TempDir
    private Path project;

    @ParameterizedTest
    @CsvSource({"createDirectories, " + ExitCode.OK, "createDirectory, " + ExitCode.VIOLATION})
    @Tag("long")
    void theScenarioFailsOnlyIfTheApplicationCannotRestart(String method, int exit) throws IOException {
        application("java.nio.file.Files." + method + "(java.nio.file.Path.of(\"shop-data\"));");
        heddle(ExitCode.OK, "init", "--no-run");
        heddle(exit, "fuzz", SCENARIO, "--seed", "1", "--executions", "30", "--jobs", "1", "--no-minimize");
    }

    @Test
    @Tag("long")
    void theFirstRunShowsTheApplicationsOwnError() throws IOException {
        application("if (System.getenv(\"SHOP_KEY\") == null) throw new IllegalStateException(\"set SHOP_KEY\");");
        assertHas(heddle(ExitCode.USAGE, "init"), "IllegalStateException: set SHOP_KEY", "add .env(NAME, VALUE)",
                "does not set: SHOP_KEY");

        write(SCENARIO,
                Files.readString(project.resolve(SCENARIO)).replace("App\")", "App\").env(\"SHOP_KEY\", \"k\")"));
        assertHas(heddle(ExitCode.OK, "init"), "the service starts", "uncomment .requests",
                "--add-opens=java.base/java.io=ALL-UNNAMED");
    }

    @Test
    void aPropertyOfThePomCannotFilterTheClassPath() throws IOException {
        write("pom.xml", "<project><properties><excludeGroupIds>org.eclipse</excludeGroupIds></properties></project>");
        Path library = write("eclipselink.jar", "");
        // As in Maven, only a property on the command line overrides that of the POM.
        write("mvnw", """
                #!/bin/sh
                case " $* " in *' -DexcludeGroupIds= '*) printf %s "$PWD/eclipselink.jar" ;; esac > target/class-path
                """).toFile().setExecutable(true);

        BuiltModule module = ProjectBuild.in(project).build(Path.of(""), line -> {});

        assertTrue(module.classPath().contains(library.toRealPath()), module::toString);
    }

    @Test
    @Tag("long")
    void springsDescriptionReplacesItsException() throws IOException {
        application("""
                System.out.println("APPLICATION FAILED TO START");
                System.out.println("Description:\\nShop required a bean.\\nAction:\\nAdd it.");
                if (a.length == 0) throw new IllegalStateException("Unsatisfied dependency");""");

        String output = heddle(ExitCode.USAGE, "init");

        assertHas(output, "startup of n1 failed: Shop required a bean", "spring.profiles.active");
        assertFalse(output.contains("Unsatisfied"), output);
    }

    @Test
    @Tag("long")
    void eachRequestIsShownWithItsStatusAfterItsCapturesAreCorrected() throws IOException {
        application(NOTES);
        write("api.http", "GET /notes/17\n\n###\nPOST /notes\n\n###\nPUT /notes/17\n");

        String output = heddle(ExitCode.OK, "init");

        assertHas(output, "corrected the captures", "201  POST    /notes\n", "200  GET     /notes/",
                REQUESTS + ":13  {\"error\": \"read-only\"", "2 of 3 requests succeeded");
        assertFalse(output.contains("hunter2"), output);
        assertHas(Files.readString(project.resolve(REQUESTS)), "response.body.note.id");
        assertHas(heddle(ExitCode.OK, "init", "--json"), "\"line\":13", "\"status\":405,\"succeeded\":false");
    }

    @Test
    @Tag("long")
    void aFirstRunInWhichNoRequestSucceedsIsInconclusive() throws IOException {
        application(NOTES);
        write("api.http", "GET /tags\n");

        String output = heddle(ExitCode.INCONCLUSIVE, "init");

        assertHas(output, "0 of 1 request succeeded", "check the paths");
        assertFalse(output.contains("search for failures"), output);
    }

    @Test
    @Tag("long")
    void theRequestsComeFromTheDocumentThatTheServiceServes() throws IOException {
        application(NOTES);
        Files.createDirectory(project.resolve("springdoc-openapi-common-2.8.jar"));
        write("gradlew", "#!/bin/sh\necho $PWD/classes:$PWD/springdoc-openapi-common-2.8.jar");

        assertHas(heddle(ExitCode.OK, "init"), "document that the service serves", "2 of 2 requests succeeded");
    }

    @Test
    void theEvolutionsLibraryAloneCreatesNoTables() throws IOException {
        application("");
        write("conf/tables.sql", "CREATE TABLE a ()");
        assertHas(scenario("url = ${JDBC_URL}", "postgresql-42.7.jar", "play-jdbc-evolutions_3-3.0.9.jar"),
                ".script(\"conf/tables.sql\")");
    }

    @Test
    void aScalaScenarioNeedsOnlyTheJavaApi() throws IOException {
        application("");
        write("src/main/scala/Note.scala", "class Note");
        String text = scenario("", "scala-library-2.13.16.jar");
        assertHas(text, "object AppScenario");
        assertFalse(text.contains("scaladsl"), text);
    }

    @Test
    @Tag("long")
    void withoutABuildToolEachStepNamesTheNext() throws IOException {
        application(NOTES);
        write("api.http", "POST /notes\n");
        String[] init = {"init", "shop.App", "--module", ".", "--classpath", "classes"};
        assertHas(heddle(ExitCode.OK, init), "against your classpath and", "picocli");

        compile(project.resolve(SCENARIO));
        assertHas(heddle(ExitCode.OK, init), "heddle fuzz shop.AppScenario --classpath classes\n");
    }

    @Test
    @Tag("long")
    void anExceptionThatIsLoggedAfterTheReplyIsQuoted() throws IOException {
        application("""
                var server = com.sun.net.httpserver.HttpServer.create(new java.net.InetSocketAddress(8080), 0);
                server.createContext("/", exchange -> {
                    exchange.sendResponseHeaders(500, -1);
                    exchange.close();
                    if (exchange.getRequestMethod().equals("POST")) {
                        java.util.concurrent.locks.LockSupport.parkNanos(50_000_000);
                        new IllegalStateException("no shelf").printStackTrace();
                    }
                });
                server.start();""");
        write("api.http", "GET /notes\n\n###\nPOST /notes\n");
        assertHas(heddle(ExitCode.INCONCLUSIVE, "init"), "the service logs java.lang.IllegalStateException: no shelf",
                "log it to the console");
    }

    @Test
    void gradleLeavesNoDaemon() throws IOException {
        write("settings.gradle", "");
        write("gradlew", "#!/bin/sh\necho $* > arguments").toFile().setExecutable(true);
        ProjectBuild.in(project).build(Path.of(""), line -> {});
        assertHas(Files.readString(project.resolve("arguments")), "--no-daemon");
    }

    @Test
    void sqliteIsBlamedOnlyIfNativeCodeIsMissing() throws IOException {
        application("");
        String blocked = "java.lang.UnsatisfiedLinkError: Operation not permitted (blocked by Heddle)";
        assertTrue(firstScenario("", "sqlite-jdbc-3.47.1.0.jar").needsSqlite(blocked));
        assertFalse(firstScenario("", "sqlite-jdbc-3.47.1.0.jar").needsSqlite("Connection refused"));
        assertFalse(firstScenario("").needsSqlite(blocked));
    }

    @Test
    @Tag("long")
    void sqliteIsBlamedEvenIfTheServiceLogsNothing() throws IOException {
        application("""
                class SQLiteJDBCLoader {
                    void load() { System.loadLibrary("sqlitejdbc"); }
                }
                Thread.sleep(10);
                try { new SQLiteJDBCLoader().load(); } catch (UnsatisfiedLinkError onlyInALogFile) { return; }""");
        Files.createDirectory(project.resolve("sqlite-jdbc-3.47.1.0.jar"));
        write("gradlew", "#!/bin/sh\necho $PWD/classes:$PWD/sqlite-jdbc-3.47.1.0.jar");
        write("api.http", "GET /notes\n");

        assertHas(heddle(ExitCode.UNSUPPORTED, "init"), "SQLite is unsupported");
    }

    @Test
    void anExistingScenarioIsKept() throws IOException {
        application("");
        Path edited = write(SCENARIO, "edited");
        assertHas(heddle(ExitCode.OK, "init", "--no-run"), "kept " + SCENARIO);
        assertEquals("edited", Files.readString(edited));
    }

    @Test
    void anExistingScenarioDecidesOnTheRequestFile() throws IOException {
        application("");
        write("api.http", "POST /notes\n\n###\nGET /notes/17\n");
        write(SCENARIO, scenario(""));
        assertTrue(firstScenario("").requests() instanceof NewFile);

        write("api.http", "GET /notes\n");
        assertEquals(Path.of(REQUESTS), firstScenario("").requestFile());

        write(SCENARIO, "// .requests(\"old.http\")\n/* .requests(\"older.http\") */.requests(\"my.http\", \"dev\")");
        assertEquals(Path.of("my.http"), firstScenario("").requestFile());
    }

    @Test
    void theSuggestionsInTheScenarioCompile() throws IOException {
        application("");
        compile(write(SCENARIO, scenario("url = ${JDBC_URL}", "postgresql-42.7.jar").replaceAll("// +\\.", ".")));
    }

    @Test
    void theConfigurationNamesTheServersButNotTheirPasswords() throws IOException {
        application("");
        write("ddl/postgres.sql", "CREATE TABLE a ()");
        write("ddl/mysql.sql", "CREATE TABLE a ()");
        String text = scenario("""
                pekko { actor.provider = cluster, management.http.port = 7626 }
                db.url = "jdbc:postgresql://db:5433/shop?password=hunter2"
                db.url = ${?DATABASE_URL}
                kafka-clients."bootstrap.servers" = ${KAFKA_BROKERS}
                shop.http.port = 8081
                """, "postgresql-42.7.jar", "kafka-clients-3.8.0.jar");

        assertHas(text, "nodes(3,", "at(\"jdbc:postgresql://db:5433/shop\")", ".script(\"ddl/postgres.sql\");",
                "Kafka.at(\"localhost:9092\")", ".env(\"KAFKA_BROKERS\", \"localhost:9092\")",
                ".property(\"mode\", \"live\")");
        assertFalse(text.matches("(?s).*(mysql|DATABASE_URL|hunter2).*"), text);
    }

    @Test
    void variablesGetTheValuesOfTheProjectsDeployment() throws IOException {
        application("/* sys.env(\"REGION\") */");
        write("docker-compose.yml", """
                - REGION=eu # or us
                API_TOKEN: hunter2
                HOOK: https://chat/hunter2
                NODE_IP: seed
                POOL_SIZE: ${SIZE}
                """);
        write("k8s/shop.yaml", "kind: Secret\nPIN: hunter2\n---\n- name: QUORUM\n  value: \"2\"");

        String text = scenario("all = [${QUORUM}, ${API_TOKEN}, ${HOOK}, ${PIN}, ${NODE_IP}, ${POOL_SIZE}]");

        assertHas(text, "\"REGION\", \"eu\"", "\"QUORUM\", \"2\"", "\"NODE_IP\", \"localhost\"",
                "\"POOL_SIZE\", \"3\"");
        assertHas(text, "\"API_TOKEN\", \"api-token\"");
        assertFalse(text.contains("hunter2"), text);
    }

    @Test
    void anOptionalVariableIsRequiredIfItsSettingHasNoDefault() throws IOException {
        application("");
        String text = scenario("db { url = ${?DB_URL}, user = ann, user = ${?DB_USER} }, dsn = ${?SENTRY_DSN}"
                + ", documents = ${?MONGODB_URI}",
                "postgresql-42.7.jar");

        assertHas(text, ".env(\"DB_URL\", ", "Postgres.at(\"jdbc:postgresql://localhost:5432/app\")");
        assertFalse(text.matches("(?s).*(DB_USER|SENTRY|MONGO).*"), text);
    }

    @Test
    void aLocalConfigurationReplacesOneWithoutADatabase() throws IOException {
        application("");
        String production = "db.url = <ask operations>, shop.http.port = 8081";
        assertFalse(scenario(production, "postgresql-42.7.jar").contains("Postgres"));

        write("classes/local-shared.conf", "db.url = \"jdbc:postgresql://db/shop\"");
        write("classes/local1.conf", "include \"application\"\ninclude \"local-shared\"");
        assertHas(scenario(production, "postgresql-42.7.jar"), ".property(\"config.resource\", \"local1.conf\")",
                "Postgres.at(\"jdbc:postgresql://db/shop\")");
    }

    @Test
    void theConfigurationMayBeOutsideTheClassPath() throws IOException {
        application("");
        write("chart/dev.conf", "{{ a template }}");
        write("chart/kafka-local.conf", "kafka.brokers = \"kafka:9092\"");
        assertHas(scenario("", "kafka-clients-3.8.0.jar"), "\"config.file\", \"chart/kafka-local.conf\"",
                "Kafka.at(\"kafka:9092\")");
    }

    @Test
    void migrationsAreScriptsUnlessTheServiceRunsThem() throws IOException {
        write("db/V1__tables.sql", "CREATE TABLE a ()");
        String[] jars = {"postgresql-42.7.jar", "flyway-core-11.1.0.jar"};
        application("");
        assertHas(scenario("url = ${JDBC_URL}", jars), ".script(\"db/V1__tables.sql\")");
        write("db/src/main/scala/Tables.scala", "import org.flywaydb.core.Flyway");
        assertFalse(scenario("url = ${JDBC_URL}", jars).contains(".script("));
    }

    @Test
    void heddlesJvmGetsTheOptionsThatUnlockTheJdk() {
        List<String> options = List.of("-Xmx1g", "--enable-preview", "--add-opens", "java.base/java.io=ALL-UNNAMED");
        assertEquals(List.of("--enable-preview", "--add-opens=java.base/java.io=ALL-UNNAMED"),
                new BuiltModule(project, Path.of(""), List.of(), options).jdkOptions());
    }

    @Test
    void aSettingMayExtendABlockOfALibrary() throws IOException {
        application("");
        write("classes/reference.conf", "library.postgres { host = localhost, port = 5432 }");
        assertHas(scenario("db = ${library.postgres}, db { host = pg, user = ${DB_USER} }", "postgresql-42.7.jar"),
                "jdbc:postgresql://pg:5432/");
    }

    @Test
    void aPortMayBeNamedAfterItsResource() throws IOException {
        application("");
        write("src/main/java/Api.java", "class Api { Route all = path(\"wallet\", () -> complete(\"\")); }");
        NewFile written = (NewFile) firstScenario("services { bet.port = 9000, wallet.port = 9001 }").requests();
        assertHas(written.draft().text(), "localhost:9001", "GET {{baseUrl}}/wallet");
    }

    @Test
    void aDatabaseMayBeConfiguredInParts() throws IOException {
        application("");
        assertHas(scenario("db { serverName = pg,  databaseName = shop }", "postgresql-42.7.jar"),
                "jdbc:postgresql://pg:5432/shop");
        assertHas(scenario("url = \"jdbc:postgresql:shop\"", "postgresql-42.7.jar"), "//localhost:5432/shop");
    }

    @Test
    void faultsWaitForPlaysEvolutions() throws IOException {
        application("");
        write("conf/evolutions/default/1.sql", "CREATE TABLE a ()");
        assertHas(scenario("url = ${JDBC_URL}", "postgresql-42.7.jar", "play-jdbc-evolutions_3-3.0.9.jar"),
                "autoApply", ".readyWhen(", "size() >= 1");
    }

    @Test
    void exactlyOneMainClassMustBeMeant() throws IOException {
        assertHas(assertThrows(UsageException.class, () -> ProjectBuild.in(project)).getMessage(), "cannot find pom");
        Files.createDirectories(project.resolve("src/main/resources/directory.java"));
        assertRefused(null, "no top-level Java or Scala class");
        write("src/main/scala/A.scala", "package shop\nobject A extends App");
        write("shop-web/conf/routes", "");
        assertRefused(null, "found several main classes: shop.A, play.core.server.ProdServerStart");
        assertRefused("C", "unknown main class 'C'");
        assertEquals("ProdServerStart", MainChoice.in(project, "shop-web").candidates().getFirst().simpleName());
    }

    @Test
    @Tag("long")
    void aCompactSourceFileStartsAmongClassesThatCannot() throws IOException {
        application("");
        compile(write("src/main/java/shop/App.java", "package shop; class App { private void main() {} }"));
        compile(write("src/main/java/Job.java", "class Job { Job(int id) {} void main() {} }"));
        compile(write("src/main/java/Notes.java", "void main() throws IOException { " + NOTES + " }"));
        write("notes.http", "POST http://localhost:8080/notes");

        assertHas(heddle(ExitCode.OK, "init"), "found the main class Notes", "1 of 1 request");
        assertHas(heddle(ExitCode.USAGE, "init", "Job"),
                "Job has an instance main method, but has no non-private constructor");
    }

    @Test
    @Tag("long")
    void aClassMayInheritItsMainMethod() throws IOException {
        application("");
        compile(write("src/main/java/shop/App.java", "package shop; abstract class App { void main() {} }"));
        compile(write("src/main/java/shop/Web.java", "package shop; class Web extends App {}"));
        assertHas(heddle(ExitCode.OK, "init", "--no-run"), "found the main class shop.Web");

        compile(write("src/main/java/shop/Batch.java", "package shop; class Batch extends App {}"));
        assertHas(heddle(ExitCode.USAGE, "init", "--no-run"), "found several main classes: shop.Batch, shop.Web");
    }

    @Test
    @Tag("long")
    void nothingIsWrittenThroughALink(@TempDir Path outside) throws IOException {
        application("");
        Files.createSymbolicLink(project.resolve("src/heddle"), outside);

        assertHas(heddle(ExitCode.USAGE, "init", "--no-run"), "a link leads out of the project");
        assertEquals(0, outside.toFile().list().length);
    }

    @Test
    @Tag("long")
    void foreignTextBringsNoCommandIntoTheOutput() throws IOException {
        application("");
        write("\u001b[2J ##[error].postman_collection.json", "{}");

        assertHas(heddle(ExitCode.OK, "init", "--no-run"), "\\u001b[2J", "##\\u005berror]");
    }

    @Test
    @Tag("long")
    void anUnreadableDocumentIsNamedInEachRun() throws IOException {
        application("");
        write("openapi.yaml", "openapi: 4.0.0");

        assertHas(heddle(ExitCode.OK, "init", "--no-run"), "cannot read openapi.yaml: unknown version");
        assertHas(heddle(ExitCode.OK, "init", "--no-run"), "cannot read openapi.yaml: unknown version");
    }

    @Test
    void aFailedBuildShowsItsOutput() throws IOException {
        write("build.sbt", "lazy val web = (project in file(\"shop-web\"))");
        write("sbt", "#!/bin/sh\necho $*; exit 1").toFile().setExecutable(true);
        List<String> log = new ArrayList<>();

        assertThrows(UsageException.class, () -> ProjectBuild.in(project).build(Path.of("shop-web"), log::add));
        assertHas(log.get(0), "export web/Test/dependencyClasspath");
    }

    private static void assertHas(String text, String... parts) {
        Stream.of(parts).forEach(part -> assertTrue(text.contains(part), part + " is missing in " + text));
    }

    private void assertRefused(String main, String reason) {
        assertHas(assertThrows(UsageException.class, () -> MainChoice.in(project, main)).getMessage(), reason);
    }

    /** Writes and compiles a project. Its wrapper prints what Gradle would; checks/ways-in uses the real one. */
    private void application(String statement) throws IOException {
        write("settings.gradle", "");
        write("gradlew", "#!/bin/sh\necho '* --add-opens=java.base/java.io=ALL-UNNAMED'; echo $PWD/classes").toFile()
                .setExecutable(true);
        compile(write("src/main/java/shop/App.java", "package shop; class App { public static void main(String[] a)"
                + " throws Exception { " + statement + " while (true) Thread.sleep(1_000); } }"));
    }

    private String scenario(String config, String... jars) throws IOException {
        return firstScenario(config, jars).text();
    }

    private FirstScenario firstScenario(String config, String... jars) throws IOException {
        write("classes/application.conf", config);
        List<Path> classPath = Stream.concat(Stream.of("classes"), Stream.of(jars)).map(project::resolve).toList();
        return new FirstScenario(MainChoice.in(project, null).candidates().getFirst(),
                new BuiltModule(project, Path.of(""), classPath, List.of("-Dmode=live", "-Ddb.password=hunter2")));
    }

    private String heddle(int exit, String... arguments) throws IOException {
        Stream<String> java = Stream.of(System.getProperty("java.home") + "/bin/java", "-XX:TieredStopAtLevel=1", "-cp",
                CLASS_PATH, Main.class.getName());
        Process process = new ProcessBuilder(Stream.concat(java, Stream.of(arguments)).toList())
                .directory(project.toFile()).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(exit, process.onExit().join().exitValue(), output);
        return output;
    }

    private void compile(Path source) {
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-cp",
                project + "/classes:" + CLASS_PATH, "-d", project + "/classes", source.toString()));
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(project.resolve(name).getParent());
        return Files.writeString(project.resolve(name), text);
    }
}
