package dev.heddle.cases;

import static dev.heddle.api.Fault.CRASH;
import static dev.heddle.api.Property.repliesToEachCommand;

import com.sun.net.httpserver.HttpServer;
import dev.heddle.api.Scenario;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.stream.Stream;

/** Servers that use only the JDK, and that do not start if they can see a library that Heddle uses itself. */
public final class PlainProcesses {
    private PlainProcesses() {}

    public static Scenario scenario() {
        return Scenario.processes(2, PlainProcesses::serve)
                .clientsSend(rng -> "GET /health")
                .tolerates(CRASH)
                .check(repliesToEachCommand(Duration.ofSeconds(10)));
    }

    private static void serve() throws IOException {
        Stream.of("picocli.CommandLine", "org.objectweb.asm.Type", "org.aspectj.weaver.World",
                "net.bytebuddy.agent.ByteBuddyAgent").forEach(PlainProcesses::requireAbsent);
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
    }

    private static void requireAbsent(String className) {
        try {
            Class.forName(className);
        } catch (ClassNotFoundException expected) {
            return;
        }
        throw new IllegalStateException("the application can see Heddle's " + className);
    }
}
