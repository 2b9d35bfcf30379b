package dev.heddle.libraries.testcontainers;

import dev.heddle.system.container.SimulatedContainer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.testcontainers.containers.BindMode;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.DockerImageName;

/**
 * A service in a Compose file, and its translation into a {@code GenericContainer}.
 *
 * @param directory the base of relative paths
 * @param host the files that the service may name
 */
record ComposeService(ComposeValue definition, Path directory, HostFiles host) {
    private static final String TRANSLATED_KEYS = "image|environment|env_file|command|ports|volumes|depends_on";
    /** The keys for networks, health checks and resources, which are ignored for a single container too. */
    private static final String IGNORED_KEYS = "networks|hostname|expose|healthcheck|restart|labels|logging|platform"
            + "|pull_policy|tmpfs|shm_size|mem_limit|cpus|ulimits|stop_grace_period";

    private static final Pattern PORT =
            Pattern.compile("((127\\.0\\.0\\.1:|0\\.0\\.0\\.0:)?(?<host>\\d+):)?(?<container>\\d+)(/tcp)?");
    private static final Pattern BIND_MOUNT =
            Pattern.compile("(?<source>[./][^:]*):(?<target>/[^:]*)(:(ro|rw|z|Z|,)+)?");
    /** Matches a named or anonymous volume. It starts empty, so it makes no difference to a server. */
    private static final String VOLUME = "(\\w[\\w.-]*:)?/[^:]*(:rw)?";

    List<String> dependencies() {
        ComposeValue others = definition.get("depends_on");
        return others.isList() ? others.texts() : others.keys();
    }

    void requireKnownImage() {
        if (definition.get("build").isPresent()) {
            DockerStub.buildImage();
        }
        if (definition.get("image").isPresent()) {
            SimulatedContainer.requireSupported(ContainerLifecycle.imageOf(image()));
        }
    }

    private DockerImageName image() {
        return DockerImageName.parse(definition.get("image").text());
    }

    GenericContainer<?> newContainer() {
        definition.allowOnly(TRANSLATED_KEYS + "|" + IGNORED_KEYS);
        GenericContainer<?> container = new GenericContainer<>(image());
        container.withEnv(environment());
        ComposeValue command = definition.get("command");
        if (command.isPresent()) {
            List<String> words = command.isList() ? command.texts() : ShellWords.split(command.text());
            container.setCommand(words.toArray(String[]::new));
        }
        definition.get("ports").items().forEach(port -> publish(port, container));
        definition.get("volumes").items().forEach(volume -> mount(volume, container));
        return container;
    }

    private Map<String, String> environment() {
        Map<String, String> environment = new LinkedHashMap<>();
        ComposeValue files = definition.get("env_file");
        if (files.isPresent()) {
            List<String> names = files.isList() ? files.texts() : List.of(files.text());
            names.forEach(name -> environment.putAll(ComposeVariables.read(hostFile(name))));
        }
        for (String assignment : assignments()) {
            String[] parts = assignment.split("=", 2);
            Optional<String> value = parts.length == 2 ? Optional.of(parts[1]) : definition.variables().find(parts[0]);
            value.ifPresentOrElse(text -> environment.put(parts[0], text), () -> environment.remove(parts[0]));
        }
        return environment;
    }

    /** Returns each variable as {@code NAME=value}, or as {@code NAME} if it is inherited from Compose. */
    private List<String> assignments() {
        ComposeValue variables = definition.get("environment");
        if (variables.isList()) {
            return variables.texts();
        }
        return variables.keys().stream()
                .map(name -> variables.get(name).isPresent() ? name + "=" + variables.get(name).text() : name).toList();
    }

    private static void publish(ComposeValue port, GenericContainer<?> container) {
        Matcher parts = PORT.matcher(port.text());
        if (!parts.matches()) {
            throw port.unsupported();
        }
        int inner = Integer.parseInt(parts.group("container"));
        if (container.getExposedPorts().contains(inner)) {
            // A server listens on only one host port.
            throw port.unsupported();
        }
        container.addExposedPort(inner);
        if (parts.group("host") != null) {
            List<String> bindings = new ArrayList<>(container.getPortBindings());
            bindings.add(parts.group("host") + ":" + inner);
            container.setPortBindings(bindings);
        }
    }

    private Path hostFile(String name) {
        return host.require(directory.resolve(name).normalize());
    }

    private void mount(ComposeValue volume, GenericContainer<?> container) {
        Matcher bind = BIND_MOUNT.matcher(volume.text());
        if (bind.matches()) {
            Path source = hostFile(bind.group("source"));
            container.withFileSystemBind(source.toString(), bind.group("target"), BindMode.valueOf("READ_ONLY"));
        } else if (!volume.text().matches(VOLUME)) {
            throw volume.unsupported();
        }
    }
}
