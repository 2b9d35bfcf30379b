package dev.heddle.cases;

import dev.heddle.api.Scenario;
import dev.heddle.api.States;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.LoggerFactory;

/** Processes that leave files on their machines, and properties that read these files. */
public final class OwnMachines {
    private static final Path NAME = Path.of("/name");
    private static final String LOGBACK = """
            <configuration>
              <appender name="file" class="ch.qos.logback.core.FileAppender">
                <file>/shop.log</file>
                <encoder><pattern>%level %msg;</pattern></encoder>
              </appender>
              <root level="LEVEL"><appender-ref ref="file"/></root>
            </configuration>
            """;

    private OwnMachines() {}

    public static Scenario names() {
        return Scenario.processes(2, OwnMachines::writeName)
                .eventually("own-name", Duration.ofSeconds(1),
                        s -> read(s, "n1", NAME).equals("n1") && read(s, "n2", NAME).equals("n2"))
                .never("real-file", s -> Files.exists(NAME));
    }

    public static Scenario unknownNode() {
        return Scenario.processes(2, OwnMachines::writeName).always("named", s -> read(s, "n3", NAME).isEmpty());
    }

    public static Scenario logs() {
        Path log = Path.of("/shop.log");
        return Scenario.processes(
                Scenario.process("n1", arguments -> log("DEBUG")), Scenario.process("n2", arguments -> log("WARN")))
                .eventually("own-log", Duration.ofSeconds(1),
                        s -> read(s, "n1", log).equals("DEBUG a;WARN b;") && read(s, "n2", log).equals("WARN b;"));
    }

    private static String read(States states, String node, Path file) {
        return states.withFilesOf(node, () -> Files.exists(file) ? Files.readString(file) : "");
    }

    private static void writeName() throws IOException {
        Files.writeString(NAME, InetAddress.getLocalHost().getHostName());
        stayUp();
    }

    private static void log(String level) throws IOException {
        Path configuration = Files.writeString(Path.of("/logback.xml"), LOGBACK.replace("LEVEL", level));
        System.setProperty("logback.configurationFile", configuration.toString());
        LoggerFactory.getLogger("shop").debug("a");
        LoggerFactory.getLogger("shop").warn("b");
        stayUp();
    }

    private static void stayUp() {
        new Thread(LockSupport::park).start();
    }
}
