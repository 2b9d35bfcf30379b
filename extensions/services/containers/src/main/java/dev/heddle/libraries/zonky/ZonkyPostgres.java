package dev.heddle.libraries.zonky;

import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.libraries.testcontainers.ShellWords;
import dev.heddle.system.container.ContainerSpec;
import dev.heddle.system.container.ImageName;
import dev.heddle.system.container.SimulatedContainer;
import dev.heddle.system.reflection.Internals;
import java.io.File;
import java.net.BindException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The servers behind a process's instances of zonky's {@code EmbeddedPostgres}. Each runs as a container. */
public final class ZonkyPostgres {
    private static final String NAME = "zonky's embedded PostgreSQL";
    private static final ImageName IMAGE = ImageName.ofEmbedded("postgres", NAME);
    private static final int CONTAINER_PORT = 5432;

    private final Map<Integer, SimulatedContainer> serversByPort = new HashMap<>();

    private ZonkyPostgres() {}

    private static ZonkyPostgres current() {
        return SimulatedProcess.current().singleton(ZonkyPostgres.class, ZonkyPostgres::new);
    }

    public static void start(Object embedded) {
        SimulatedContainer.requireSupported(IMAGE);
        int port = portOf(embedded);
        // Zonky recognizes an initialized directory by this file. The data itself is lost when the server stops.
        File marker = new File((File) Internals.read(embedded, "dataDirectory"), "postgresql.conf");
        if (marker.exists()) {
            throw refusal("started " + NAME + " with the data of an earlier server", "use an empty data directory");
        }
        try {
            current().serversByPort.put(port, SimulatedContainer.start(IMAGE, specOf(embedded)));
            marker.createNewFile();
        } catch (BindException e) {
            // Zonky ignores the failure of its own server, and uses any other server that answers on the port.
            throw refusal("started " + NAME + " on a port that is in use", "close the earlier server first");
        } catch (Exception e) {
            throw new IllegalStateException("cannot start " + NAME, e);
        }
    }

    public static void stop(Object embedded) {
        current().serversByPort.remove(portOf(embedded)).stop();
    }

    public static void refuseCall(String method) {
        throw refusal("called " + method + " on " + NAME,
                "configure the server with setServerConfig, and use it only through its port");
    }

    private static int portOf(Object embedded) {
        return (Integer) Internals.read(embedded, "port");
    }

    private static ContainerSpec specOf(Object embedded) {
        SortedMap<String, String> environment = new TreeMap<>();
        environment.put("POSTGRES_HOST_AUTH_METHOD", "trust");
        environment.put("POSTGRES_INITDB_ARGS", String.join(" ", options(embedded, "localeConfig")));
        // The settings pass through pg_ctl's shell, which removes quotes.
        List<String> command = ShellWords.split(String.join(" ", options(embedded, "postgresConfig")));
        return new ContainerSpec(
                environment, command, new TreeMap<>(Map.of(CONTAINER_PORT, portOf(embedded))), new TreeMap<>());
    }

    /** Returns {@code --key=value} for each entry of the map in a field. */
    private static List<String> options(Object embedded, String field) {
        Map<?, ?> settings = (Map<?, ?>) Internals.read(embedded, field);
        return settings.entrySet().stream().map(entry -> "--" + entry.getKey() + "=" + entry.getValue()).sorted()
                .toList();
    }

    private static Error refusal(String action, String remedy) {
        return Carrier.refusal(action + ", which Heddle does not support",
                remedy + "; see docs/reference/testcontainers.md");
    }
}
