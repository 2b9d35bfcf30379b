package dev.heddle.libraries.testcontainers;

import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.system.container.DockerPresence;
import dev.heddle.system.reflection.Internals;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.GenericContainer;

/**
 * The containers of a {@code ComposeContainer} or a {@code DockerComposeContainer}. It replaces the Compose program,
 * and the proxy through which Testcontainers reaches the services.
 */
public final class ComposeProject {
    private final Object compose;
    private final Object delegate;
    /** The containers by instance name, such as {@code db-1}, in the order in which they start. */
    private final Map<String, GenericContainer<?>> containers = new LinkedHashMap<>();

    private ComposeProject(Object compose) {
        this.compose = compose;
        delegate = read(compose, "composeDelegate");
    }

    /** Returns the project of a {@code ComposeContainer} or a {@code DockerComposeContainer}. */
    public static ComposeProject of(Object compose) {
        if (Stream.of(baseClass(compose).getDeclaredFields()).noneMatch(f -> f.getName().equals("composeDelegate"))) {
            throw ComposeValue.unsupported("a Testcontainers version before 1.19");
        }
        return SimulatedProcess.current().singleton(compose, () -> new ComposeProject(compose));
    }

    /** Starts the services that are not running yet. */
    public void start() {
        DockerPresence.require();
        Map<String, ComposeService> services = selectedServices();
        // A missing image is reported first, because the test may then be skipped.
        services.values().forEach(ComposeService::requireKnownImage);
        requireSupportedOptions();
        String separator = read(delegate, "composeSeparator");
        services.forEach((name, service) -> containers.putIfAbsent(name + separator + 1, service.newContainer()));
        exposeServices();
        containers.values().forEach(GenericContainer::start);
    }

    public void stop() {
        containers.values().forEach(GenericContainer::stop);
        containers.clear();
    }

    /** Returns the container for the name of a service or of its instance. */
    public Optional<GenericContainer<?>> container(String service) {
        return Optional.ofNullable(containers.get(instanceName(service)));
    }

    public Integer hostPort(String service, Integer port) {
        if (!exposedPorts().getOrDefault(instanceName(service), Map.of()).containsKey(port)) {
            throw new IllegalArgumentException(
                    "port " + port + " of the service '" + service + "' is not exposed; call withExposedService");
        }
        return container(service).orElseThrow(() -> new IllegalStateException("Compose has not been started"))
                .getMappedPort(port);
    }

    private String instanceName(String service) {
        return (String) ContainerLifecycle.call(delegate.getClass(), delegate, "getServiceInstanceName", service);
    }

    /** Returns a map for each instance, whose keys are the exposed ports. */
    private Map<String, Map<Integer, ?>> exposedPorts() {
        return read(delegate, "ambassadorPortMappings");
    }

    private void exposeServices() {
        Map<String, ?> awaited = read(delegate, "waitStrategyMap");
        for (String instance : new TreeSet<>(awaited.keySet())) {
            if (!containers.containsKey(instance)) {
                throw new IllegalStateException("cannot wait for the unknown service '" + instance + "'");
            }
        }
        containers.forEach((instance, container) -> exposedPorts().getOrDefault(instance, Map.of()).keySet()
                .forEach(container::addExposedPort));
    }

    private void requireSupportedOptions() {
        Set<String> options = read(compose, "options");
        if (!Set.of("", "--compatibility").containsAll(options)) {
            throw ComposeValue.unsupported("the options " + new TreeSet<>(options));
        }
        Map<String, Integer> scales = read(compose, "scalingPreferences");
        if (!scales.isEmpty()) {
            throw ComposeValue.unsupported("a scaled service");
        }
        boolean removesVolumes = read(compose, "removeVolumes");
        if (!removesVolumes) {
            throw ComposeValue.unsupported("volumes that are kept after it stops");
        }
        Map<String, List<?>> consumers = read(delegate, "logConsumers");
        consumers.values().stream().flatMap(List::stream).forEach(DockerStub::followOutput);
    }

    /** Returns the requested services and their dependencies. Servers do not call each other, so any order works. */
    private Map<String, ComposeService> selectedServices() {
        Map<String, ComposeService> all = definedServices();
        List<String> requested = read(compose, "services");
        Deque<String> pending = new ArrayDeque<>(requested.isEmpty() ? all.keySet() : requested);
        Map<String, ComposeService> selected = new LinkedHashMap<>();
        while (!pending.isEmpty()) {
            String name = pending.remove();
            if (!all.containsKey(name)) {
                throw new ContainerLaunchException("unknown Compose service '" + name + "'");
            }
            if (!selected.containsKey(name)) {
                selected.put(name, all.get(name));
                pending.addAll(all.get(name).dependencies());
            }
        }
        return selected;
    }

    private Map<String, ComposeService> definedServices() {
        List<File> files = read(delegate, "composeFiles");
        Path directory = files.get(0).toPath().toAbsolutePath().getParent();
        HostFiles host = HostFiles.around(files.get(0).toPath());
        ComposeVariables variables = new ComposeVariables(host.require(directory.resolve(".env")), environment());
        Map<String, ComposeService> all = new LinkedHashMap<>();
        for (File file : files) {
            HostFiles.around(file.toPath()).require(file.toPath());
            ComposeValue root = ComposeValue.read(file, variables);
            root.allowOnly("version|name|services|networks|volumes");
            ComposeValue volumes = root.get("volumes");
            volumes.keys().forEach(name -> volumes.get(name).allowOnly("driver|labels"));
            for (String name : root.get("services").keys()) {
                if (all.containsKey(name)) {
                    throw ComposeValue.unsupported("several files that define the service " + name);
                }
                all.put(name, new ComposeService(root.get("services").get(name), directory, host));
            }
        }
        if (all.isEmpty()) {
            throw ComposeValue.unsupported("no services");
        }
        return all;
    }

    /** Returns the environment of the Compose program, which inherits the test's unless it runs in a container. */
    private Map<String, String> environment() {
        boolean local = read(compose, "localCompose");
        Map<String, String> environment = new HashMap<>(local ? System.getenv() : Map.of());
        environment.putAll(read(compose, "env"));
        return environment;
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    private static <T> T read(Object object, String field) {
        return (T) Internals.read(object, Internals.field(baseClass(object), field));
    }

    /** Returns the Testcontainers class of an object, which a test may have extended. */
    private static Class<?> baseClass(Object object) {
        Class<?> type = object.getClass();
        while (!type.getPackageName().equals(GenericContainer.class.getPackageName())) {
            type = type.getSuperclass();
        }
        return type;
    }
}
