package dev.heddle.libraries.testcontainers;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.ContainerConfig;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.NetworkSettings;
import com.github.dockerjava.api.model.Ports;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.system.container.ContainerSpec;
import dev.heddle.system.container.DockerPresence;
import dev.heddle.system.container.ImageName;
import dev.heddle.system.container.SimulatedContainer;
import dev.heddle.system.reflection.Internals;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.stream.Stream;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.images.RemoteDockerImage;
import org.testcontainers.shaded.com.github.dockerjava.core.command.CreateContainerCmdImpl;
import org.testcontainers.utility.DockerImageName;

/** The start and stop logic for a {@code GenericContainer}, with the callbacks that its subclasses expect. */
public final class ContainerLifecycle {
    private final GenericContainer<?> container;

    private ContainerLifecycle(Object container) {
        this.container = (GenericContainer<?>) container;
    }

    public static void start(Object container) {
        new ContainerLifecycle(container).start();
    }

    private void start() {
        DockerPresence.require();
        ImageName image = imageOf(nameOf(container.getImage()));
        SimulatedContainer.requireSupported(image);
        try {
            callBack("configure");
            container.getLogConsumers().forEach(DockerStub::followOutput);
            CreateContainerCmd command = new CreateContainerCmdImpl(_ -> null, null, image.toString());
            callBack("applyConfiguration", command);
            ContainerSpec spec = ContainerSpecs.of(container, command);
            InspectContainerResponse info = describe(command, spec);
            DockerStub.current().running
                    .put(info.getId(), new DockerStub.RunningContainer(SimulatedContainer.start(image, spec), info));
            assign(info.getId(), info);
            callBack("containerIsCreated", info.getId());
            boolean reused = false;
            callBack("containerIsStarting", info, reused);
            callBack("containerIsStarted", info, reused);
        } catch (Exception e) {
            stop();
            throw new ContainerLaunchException("Container startup failed for image " + image, e);
        }
    }

    public static void stop(Object container) {
        new ContainerLifecycle(container).stop();
    }

    private void stop() {
        DockerStub.RunningContainer running = DockerStub.current().running.get(container.getContainerId());
        if (running != null) {
            try {
                callBack("containerIsStopping", running.info());
                DockerStub.current().running.remove(running.info().getId());
                running.server().stop();
                callBack("containerIsStopped", running.info());
            } finally {
                assign(null, null);
            }
        }
    }

    /** Returns the name of a {@code RemoteDockerImage}. */
    public static String nameWithoutPull(Object image) {
        return nameOf(image).asCanonicalNameString();
    }

    private static DockerImageName nameOf(Object image) {
        return (DockerImageName) call(RemoteDockerImage.class, image, "getImageName");
    }

    static ImageName imageOf(DockerImageName name) {
        DockerImageName original = (DockerImageName) Internals.read(name, "compatibleSubstituteFor");
        return new ImageName(name.getUnversionedPart(), name.getVersionPart(),
                Objects.requireNonNullElse(original, name).getUnversionedPart());
    }

    /** Returns the response of {@code docker inspect}. */
    private static InspectContainerResponse describe(CreateContainerCmd command, ContainerSpec spec) {
        int number = SimulatedProcess.current().statics().next("containers") + 1;
        String name = Objects.requireNonNullElse(command.getName(), "container-" + number);
        Ports ports = new Ports();
        spec.ports().forEach((inner, outer) -> ports.bind(ExposedPort.tcp(inner), Ports.Binding.bindPort(outer)));
        InspectContainerResponse info = new InspectContainerResponse();
        with(info, "id", "%012x".formatted(number) + "0".repeat(52));
        with(info, "name", "/" + name);
        with(info, "state", with(with(info.new ContainerState(), "running", true), "status", "running"));
        with(info, "config",
                new ContainerConfig().withHostName(name).withImage(command.getImage()).withEnv(command.getEnv()));
        with(info, "hostConfig", command.getHostConfig());
        return with(info, "networkSettings", with(new NetworkSettings(), "ports", ports));
    }

    private static <T> T with(T object, String field, Object value) {
        return Internals.write(object, object.getClass(), field, value);
    }

    private void assign(String id, InspectContainerResponse info) {
        Internals.write(container, GenericContainer.class, "containerId", id);
        Internals.write(container, GenericContainer.class, "containerInfo", info);
    }

    private void callBack(String name, Object... arguments) {
        call(GenericContainer.class, container, name, arguments);
    }

    static Object call(Class<?> owner, Object receiver, String name, Object... arguments) {
        Method method = Stream.of(owner.getDeclaredMethods())
                .filter(one -> one.getName().equals(name) && one.getParameterCount() == arguments.length)
                .findFirst().orElseThrow();
        try {
            return Internals.call(method, receiver, arguments);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable checked) {
            throw new ContainerLaunchException(name + " failed", checked);
        }
    }
}
