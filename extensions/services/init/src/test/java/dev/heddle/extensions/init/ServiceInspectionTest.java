package dev.heddle.extensions.init;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.requests.RequestSearch;
import dev.heddle.requests.RequestSearch.NewFile;
import dev.heddle.requests.draft.RequestDraft;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The servers and the HTTP interface that are found in a service's configuration. */
class ServiceInspectionTest {
    @TempDir
    private Path project;

    @Test
    void theAuthorsPortReplacesOnlyADefaultPort() throws IOException {
        write("api.http", "POST /notes\nHost: localhost:8081\n\n###\nGET /notes/1\nHost: localhost:8081\n");
        assertHas(springDraft("").text(), "@baseUrl = http://localhost:8081\n");
        assertHas(springDraft("server.port=8085").text(), "@baseUrl = http://localhost:8085\n");
        assertHas(springDraft("management.server.port=9090").text(), "@baseUrl = http://localhost:8080\n");
    }

    @Test
    void aSpringServiceMayHaveItsDatabaseInTheSettingsOfItsActors() throws IOException {
        write("application.properties", "server.port=${PORT:8080}");
        write("application.conf", "db { host = db, url = \"jdbc:postgresql://\"${db.host}\":5432/shop\" }");
        ServiceInspection inspection =
                ServiceInspection.of(module(project, "spring-boot-3.5.0.jar", "postgresql-42.7.7.jar"));
        assertEquals(Optional.of("jdbc:postgresql://db:5432/shop"), inspection.postgres());
    }

    @Test
    void aLibraryMayServeTheDocument() throws IOException {
        write("application.properties", "server.servlet.context-path=/shop\nserver.port=${PORT:8085}");
        RequestSearch search = search(project, "spring-boot-3.5.0.jar", "springdoc-openapi-starter-common-2.8.jar");
        RequestDraft first = ((NewFile) search.find()).draft();
        assertTrue(search.asksForDocument(first));
        assertHas(first.text(), "@baseUrl = http://localhost:8085\n", "GET {{baseUrl}}/shop/v3/api-docs");

        String served = "{\"openapi\": \"3.1.0\", \"paths\": {\"/notes\": {\"get\": {}}}}";
        assertHas(search.fromServedDocument(List.of("[]", served)).text(), ":8085/shop\n", "GET {{baseUrl}}/notes");
        assertEquals(List.of(), search.fromServedDocument(List.of("[]")).active());
    }

    @Test
    void theProfileWithPostgresReplacesTheOneWithAnotherDatabase() throws IOException {
        write("application.yml", """
                spring.profiles.active: h2, jpa
                server: {port: 8081}
                ---
                spring:
                  config.activate.on-profile: h2
                  datasource.url: jdbc:h2:mem:shop
                ---
                spring.config.activate.on-profile: cloud
                server.port: 80
                """);
        write("application-test.properties", "spring.datasource.url=jdbc:postgresql://test/shop");
        write("application-prod.yaml", "spring.datasource.url: jdbc:postgresql://${DB_HOST:db}:${DB_PORT}/shop");

        ServiceInspection service =
                ServiceInspection.of(module(project, "spring-boot-3.5.0.jar", "postgresql-42.7.jar"));

        assertEquals("jpa,prod", service.module.systemProperties().get("spring.profiles.active"));
        assertEquals(Optional.of("jdbc:postgresql://db:5432/shop"), service.postgres());
        assertEquals(Map.of("DB_PORT", "5432"), service.config.variables());
        assertEquals("8081", service.config.values().get("server.port"));
    }

    @Test
    void aServiceMayDecodeItsSecretAsBase64() {
        assertTrue(Base64.getDecoder().decode(VariableGuesses.SECRET).length * Byte.SIZE >= 512);
    }

    @Test
    void hibernateCreatesTheTablesItself() throws IOException {
        write("application.properties", "spring.jpa.hibernate.ddl-auto=update");
        write("schema.sql", "CREATE TABLE a ()");
        assertEquals(List.of(), ServiceInspection.of(module(project, "spring-boot-3.5.0.jar")).schema());
    }

    @Test
    void playMayNameItsConfigurationAndItsRouter() throws IOException {
        write("conf/shop.conf", "play.http.router = shop.Routes\nplay.http.context = \"/v1/\"");
        write("conf/shop.routes", "GET /ping controllers.Home.ping()");
        assertTrue(MainChoice.in(project, null).candidates().getFirst().isPlay());

        BuiltModule module = module(project, "conf", "play-server_3-3.0.9.jar");
        assertEquals(Optional.of("shop.conf"), ServiceInspection.of(module).module.configuration());
        String text =
                ((NewFile) new RequestSearch(ServiceInspection.of(module), Documents.READER).find()).draft().text();
        assertHas(text, "localhost:9000\n", "\nGET {{baseUrl}}/v1/ping");
        assertFalse(text.contains("# GET"), text);
    }

    @Test
    void aQuarkusServiceRunsFromItsLauncherWithItsProductionProfile() throws IOException {
        write("pom.xml", "<artifactId>quarkus-maven-plugin</artifactId>");
        write("src/main/java/Main.java", "class Main { public static void main(String[] a) {} }");
        write("target/quarkus-app/quarkus-run.jar", "");
        write("application.properties", """
                %dev.quarkus.datasource.jdbc.url=jdbc:postgresql://dev/shop
                %prod,staging.quarkus.http.port=${PORT:8085}
                quarkus.http.port=8081
                """);
        BuiltModule module = module(project, "quarkus-core-3.27.0.jar", "quarkus-jdbc-postgresql-3.27.0.jar");
        ServiceInspection service = ServiceInspection.of(module);

        assertTrue(MainChoice.in(project, null).candidates().getFirst().isQuarkus());
        assertEquals(List.of(project.resolve("target/quarkus-app/quarkus-run.jar")), module.runtimeClassPath());
        assertEquals(Optional.of("jdbc:postgresql://localhost:5432/app"), service.postgres());
        assertEquals("8085", service.config.values().get("quarkus.http.port"));
    }

    @Test
    void theParsersLibrariesAreNotOnTheClassPath() {
        for (String name : List.of("io.swagger.parser.OpenAPIParser", "com.fasterxml.jackson.databind.ObjectMapper")) {
            assertThrows(ClassNotFoundException.class, () -> Class.forName(name));
        }
    }

    private RequestDraft springDraft(String properties) throws IOException {
        write("application.properties", properties);
        return ((NewFile) search(project, "spring-boot-3.5.0.jar").find()).draft();
    }

    private static RequestSearch search(Path directory, String... jars) throws IOException {
        return new RequestSearch(ServiceInspection.of(module(directory, jars)), Documents.READER);
    }

    private static BuiltModule module(Path directory, String... entries) {
        List<Path> classPath = Stream.concat(Stream.of(""), Stream.of(entries)).map(directory::resolve).toList();
        return new BuiltModule(directory, Path.of(""), classPath, List.of());
    }

    private static void assertHas(String text, String... parts) {
        Stream.of(parts).forEach(part -> assertTrue(text.contains(part), part + " is missing in " + text));
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(project.resolve(name).getParent());
        Files.writeString(project.resolve(name), text);
    }
}
