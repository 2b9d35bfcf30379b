package dev.heddle.loading;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.BasicAuthenticator;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class MavenArtifactsTest {
    @TempDir
    Path home;

    private final Properties system = new Properties();

    @BeforeEach
    void publishAll() throws IOException {
        publish("app", dependency("web", "compile") + dependency("driver", "runtime") + dependency("mocks", "test"));
        publish("web", dependency("json", "compile"));
        publish("json", "");
        publish("driver", "");
    }

    private static String dependency(String name, String scope) {
        return "<dependency>" + coordinates(name) + "<scope>" + scope + "</scope></dependency>";
    }

    private static String coordinates(String name) {
        return "<groupId>shop</groupId><artifactId>" + name + "</artifactId><version>1</version>";
    }

    private void publish(String name, String dependencies) throws IOException {
        Path directory = Files.createDirectories(home.resolve("remote/shop/" + name + "/1"));
        Files.writeString(directory.resolve(name + "-1.jar"), name);
        Files.writeString(directory.resolve(name + "-1.pom"), "<project><modelVersion>4.0.0</modelVersion>"
                + coordinates(name) + "<dependencies>" + dependencies + "</dependencies></project>");
    }

    private List<Path> resolve(String artifact, String settings) throws IOException {
        Files.writeString(Files.createDirectories(home.resolve(".m2")).resolve("settings.xml"),
                "<settings><localRepository>${user.home}/local</localRepository>" + settings + "</settings>");
        system.put("user.home", home.toString());
        return MavenArtifacts.download(List.of(artifact), system, null);
    }

    private List<Path> local(String... names) {
        return Stream.of(names).map(name -> home.resolve("local/shop/" + name + "/1/" + name + "-1.jar")).toList();
    }

    private static String mirror(String url) {
        return "<mirrors><mirror><id>own</id><mirrorOf>*</mirrorOf><url>" + url + "</url></mirror></mirrors>";
    }

    private void respond(HttpExchange exchange, boolean isAllowed) throws IOException {
        Path file = home.resolve("remote" + exchange.getRequestURI().getPath());
        boolean found = isAllowed && Files.exists(file);
        exchange.sendResponseHeaders(found ? 200 : 404, 0);
        exchange.getResponseBody().write(found ? Files.readAllBytes(file) : new byte[0]);
        exchange.close();
    }

    @Test
    void usesTheRepositoryOfAnActiveProfileAndKeepsMavensOrder() throws IOException {
        assertEquals(local("app", "web", "json", "driver"), resolve("shop:app:1", """
                <profiles><profile><id>company</id><activation><jdk>[17,)</jdk></activation><repositories>
                  <repository><id>own</id><url>file://${user.home}/remote</url></repository>
                </repositories></profile></profiles>"""));
    }

    @Test
    void logsInToAMirror() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/",
                exchange -> respond(exchange, "t".equals(exchange.getRequestHeaders().getFirst("Token"))))
                .setAuthenticator(new BasicAuthenticator("shop") {
                    @Override
                    public boolean checkCredentials(String user, String password) {
                        return user.equals("ann") && password.equals("sesame");
                    }
                });
        server.start();
        try {
            String settings = mirror("http://127.0.0.1:" + server.getAddress().getPort()) + """
                    <servers><server><id>own</id><username>ann</username><password>sesame</password><configuration>
                      <httpHeaders><property><name>Token</name><value>t</value></property></httpHeaders>
                    </configuration></server></servers>""";
            assertEquals(local("json"), resolve("shop:json:1", settings));
        } finally {
            server.stop(0);
        }
    }

    @Test
    void usesTheProxyOfTheSystemProperties() throws IOException {
        HttpServer proxy = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        proxy.createContext("/", exchange -> respond(exchange, true));
        proxy.start();
        try {
            system.put("http.proxyHost", "127.0.0.1");
            system.put("http.proxyPort", Integer.toString(proxy.getAddress().getPort()));
            assertEquals(local("json"), resolve("shop:json:1", mirror("http://shop.invalid")));
        } finally {
            proxy.stop(0);
        }
    }

    @Test
    void namesAMissingArtifact() {
        String message = assertThrows(IOException.class,
                () -> resolve("shop:app:2", mirror("file://${user.home}/remote"))).getMessage();
        assertTrue(message.contains("Could not find artifact shop:app:jar:2 in own"), message);
    }
}
