package dev.heddle.libraries.testcontainers;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.exception.NotFoundException;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.system.container.DockerPresence;
import dev.heddle.system.container.SimulatedContainer;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.testcontainers.containers.output.ToStringConsumer;
import org.testcontainers.containers.output.WaitingConsumer;
import org.testcontainers.shaded.com.github.dockerjava.core.command.InspectContainerCmdImpl;

/** A per-process Docker stub. It describes the running containers and blocks all other calls. */
public final class DockerStub {
    private static final String NEEDS_DAEMON = ", which requires a real Docker daemon";
    private static final String REMEDY =
            "start only PostgreSQL and Kafka, and use them only through their ports;"
                    + " see docs/reference/testcontainers.md";

    /** The containers by id. */
    final Map<String, RunningContainer> running = new HashMap<>();

    record RunningContainer(SimulatedContainer server, InspectContainerResponse info) {}

    private DockerStub() {}

    static DockerStub current() {
        return SimulatedProcess.current().singleton(DockerStub.class, DockerStub::new);
    }

    /** Returns the result of a {@code DockerClientFactory} method. */
    public static Object answerOfFactory(String method) {
        DockerPresence.require();
        return switch (method) {
            case "client" -> Proxy.newProxyInstance(
                    DockerClient.class.getClassLoader(), new Class<?>[] {DockerClient.class}, DockerStub::reply);
            case "dockerHostIpAddress" -> "localhost";
            case "checkMountableFile" -> true;
            default -> throw refusalOfCall(method);
        };
    }

    private static Object reply(Object client, Method method, Object[] arguments) {
        return switch (method.getName()) {
            case "authConfig" -> null;
            case "toString" -> "Heddle";
            case "hashCode" -> 0;
            case "equals" -> client == arguments[0];
            case "inspectContainerCmd" -> new InspectContainerCmdImpl(
                    command -> current().inspect(command.getContainerId()), (String) arguments[0]);
            default -> throw refusalOfCall(method.getName());
        };
    }

    private InspectContainerResponse inspect(String id) {
        if (!running.containsKey(id)) {
            throw new NotFoundException("No such container: " + id);
        }
        return running.get(id).info();
    }

    /**
     * Blocks copying a file into a running container, except for the script that Testcontainers uses to start Kafka.
     */
    public static void copyFile(String path) {
        if (!path.endsWith("/testcontainers_start.sh")) {
            refuse("copied " + path + " to a running container");
        }
    }

    /** Blocks the consumers that tests use to inspect container output. Other consumers get no output. */
    public static void followOutput(Object consumer) {
        if (consumer instanceof ToStringConsumer || consumer instanceof WaitingConsumer) {
            refuse("read the output of a container with a " + consumer.getClass().getSimpleName());
        }
    }

    public static void buildImage() {
        throw DockerPresence.refusalOfImage("built an image from a Dockerfile" + NEEDS_DAEMON, REMEDY);
    }

    /** @param action a description such as "copied a file" */
    public static void refuse(String action) {
        throw refusal(action);
    }

    /**
     * Returns an error that names the Testcontainers method called by the application, or else the given Docker method.
     */
    private static Error refusalOfCall(String method) {
        return refusal("called " + Stream.of(new Throwable().getStackTrace())
                .dropWhile(frame -> frame.getClassName().matches("dev\\.heddle\\.(libraries|aspects).*|.*\\$Proxy.*"))
                .takeWhile(frame -> frame.getClassName().matches("(org.testcontainers|com.github.dockerjava)\\..*"))
                .map(StackTraceElement::getMethodName).reduce(method, (inner, outer) -> outer));
    }

    private static Error refusal(String action) {
        return Carrier.refusal(action + NEEDS_DAEMON, REMEDY);
    }
}
