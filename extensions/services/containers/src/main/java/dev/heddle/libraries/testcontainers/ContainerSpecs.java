package dev.heddle.libraries.testcontainers;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.Ports;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.system.container.ContainerSpec;
import dev.heddle.system.reflection.Internals;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.utility.MountableFile;

/** The translation of a configured {@code GenericContainer} into a {@link ContainerSpec}. */
final class ContainerSpecs {
    private ContainerSpecs() {}

    /** @param command the command that Docker would receive */
    static ContainerSpec of(GenericContainer<?> container, CreateContainerCmd command) throws IOException {
        SortedMap<String, String> environment = new TreeMap<>();
        words(command.getEnv()).map(entry -> entry.split("=", 2)).filter(parts -> parts.length == 2)
                .forEach(parts -> environment.put(parts[0], parts[1]));
        List<String> line = Stream.concat(words(command.getEntrypoint()), words(command.getCmd())).toList();
        return new ContainerSpec(environment, line, ports(command), files(container, command));
    }

    private static Stream<String> words(String[] orNull) {
        return Stream.ofNullable(orNull).flatMap(Stream::of);
    }

    private static SortedMap<Integer, Integer> ports(CreateContainerCmd command) {
        if ("host".equals(command.getHostConfig().getNetworkMode())) {
            DockerStub.refuse("started a container in host network mode");
        }
        SortedMap<Integer, Integer> ports = new TreeMap<>();
        Ports published = command.getHostConfig().getPortBindings();
        if (published != null) {
            published.getBindings().forEach((port, bindings) -> ports.put(port.getPort(), fixedPort(bindings)));
        }
        ports.replaceAll((inner, outer) -> outer == 0 ? SimulatedProcess.current().jvm().tcp().freePort() : outer);
        return ports;
    }

    /** Returns the host port that the test specified, or 0. */
    private static int fixedPort(Ports.Binding[] bindings) {
        return Stream.ofNullable(bindings).flatMap(Stream::of).map(Ports.Binding::getHostPortSpec)
                .filter(port -> port != null && port.matches("\\d+")).mapToInt(Integer::parseInt).max().orElse(0);
    }

    private static SortedMap<String, byte[]> files(GenericContainer<?> container, CreateContainerCmd command)
            throws IOException {
        SortedMap<String, byte[]> files = new TreeMap<>();
        for (Bind bind : command.getHostConfig().getBinds()) {
            add(new File(bind.getPath()), bind.getVolume().getPath(), files);
        }
        Map<Object, Object> copies = new LinkedHashMap<>();
        // Versions before 1.17 have only the first of the two fields.
        Stream.of(GenericContainer.class.getDeclaredFields())
                .filter(field -> field.getName().matches("copyTo(File|Transferable)ContainerPathMap"))
                .forEach(field -> copies.putAll((Map<?, ?>) Internals.read(container, field)));
        for (Map.Entry<Object, Object> copy : copies.entrySet()) {
            // Docker resolves a relative path against the root.
            String path = copy.getValue().toString().replaceFirst("^/*", "/");
            if (copy.getKey() instanceof MountableFile file) {
                add(new File(file.getResolvedPath()), path, files);
            } else {
                files.put(path, ((Transferable) copy.getKey()).getBytes());
            }
        }
        return files;
    }

    private static void add(File source, String path, Map<String, byte[]> files) throws IOException {
        HostFiles host = HostFiles.around(source.toPath());
        host.require(source.toPath());
        add(source, path, host, files);
    }

    private static void add(File source, String path, HostFiles host, Map<String, byte[]> files) throws IOException {
        String directory = path.endsWith("/") ? path : path + "/";
        File[] children = source.listFiles();
        if (source.isFile()) {
            files.put(path.equals(directory) ? directory + source.getName() : path,
                    Files.readAllBytes(source.toPath()));
        } else if (children == null || children.length == 0) {
            files.put(directory, new byte[0]);
        } else {
            for (File child : children) {
                host.requireEntry(child.toPath());
                add(child, directory + child.getName(), host, files);
            }
        }
    }
}
