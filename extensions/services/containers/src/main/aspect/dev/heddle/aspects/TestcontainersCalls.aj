package dev.heddle.aspects;

import dev.heddle.libraries.testcontainers.ComposeProject;
import dev.heddle.libraries.testcontainers.ContainerLifecycle;
import dev.heddle.libraries.testcontainers.DockerStub;
import dev.heddle.loading.Advises;

/**
 * Advice that lets Testcontainers start Heddle's servers instead of calling Docker. It is optional, so that an unknown
 * version affects only the tests that use a container.
 */
public aspect TestcontainersCalls {
    private static final String COMPOSE = "org.testcontainers.containers.ComposeContainer";
    private static final String DOCKER_COMPOSE = "org.testcontainers.containers.DockerComposeContainer";

    @Advises(value = "org.testcontainers.containers.GenericContainer", method = "doStart", optional = true)
    void around(Object container) : this(container)
            && execution(void org.testcontainers.containers.GenericContaine*.doStart())
            && within(org.testcontainers.containers.GenericContaine*) {
        ContainerLifecycle.start(container);
    }

    @Advises(value = "org.testcontainers.containers.GenericContainer", method = "stop", optional = true)
    void around(Object container) : this(container)
            && execution(void org.testcontainers.containers.GenericContaine*.stop())
            && within(org.testcontainers.containers.GenericContaine*) {
        ContainerLifecycle.stop(container);
    }

    @Advises(value = "org.testcontainers.images.RemoteDockerImage", method = "resolve", optional = true)
    String around(Object image) : this(image)
            && execution(String org.testcontainers.images.RemoteDockerImag*.resolve()) {
        return ContainerLifecycle.nameWithoutPull(image);
    }

    @Advises(value = "org.testcontainers.DockerClientFactory", optional = true,
            method = {"client", "dockerHostIpAddress", "checkMountableFile", "getOrInitializeStrategy"})
    Object around() : within(org.testcontainers.DockerClientFactor*)
            && (execution(* client()) || execution(* dockerHostIpAddress()) || execution(* checkMountableFile())
                    || execution(* getOrInitializeStrategy())) {
        return DockerStub.answerOfFactory(thisJoinPointStaticPart.getSignature().getName());
    }

    /** Skips creating the network. It would only connect containers, and the servers do not call each other. */
    @Advises(value = "org.testcontainers.containers.Network$NetworkImpl", method = "getId", optional = true)
    String around() : execution(String org.testcontainers.containers.Networ*.NetworkImpl.getId()) {
        return "heddle";
    }

    @Advises(value = "org.testcontainers.containers.ContainerState", method = "copyFileToContainer", optional = true)
    void around(String path) : args(*, path)
            && execution(void org.testcontainers.containers.ContainerStat*.copyFileToContainer(..)) {
        DockerStub.copyFile(path);
    }

    @Advises(value = "org.testcontainers.utility.LogUtils", method = "followOutput", optional = true)
    void around(Object consumer) : args(*, *, consumer, ..)
            && execution(void org.testcontainers.utility.LogUtil*.followOutput(..)) {
        DockerStub.followOutput(consumer);
    }

    pointcut inCompose(Object compose) : within(org.testcontainers.containers.*ComposeContainer) && this(compose);

    @Advises(value = {COMPOSE, DOCKER_COMPOSE}, method = "start", optional = true)
    void around(Object compose) : inCompose(compose) && execution(void start()) {
        ComposeProject.of(compose).start();
    }

    @Advises(value = {COMPOSE, DOCKER_COMPOSE}, method = "stop", optional = true)
    void around(Object compose) : inCompose(compose) && execution(void stop()) {
        ComposeProject.of(compose).stop();
    }

    @Advises(value = {COMPOSE, DOCKER_COMPOSE}, method = "getServicePort", optional = true)
    Integer around(Object compose, String service, Integer port) : inCompose(compose)
            && execution(Integer getServicePort(..)) && args(service, port) {
        return ComposeProject.of(compose).hostPort(service, port);
    }

    @Advises(value = {COMPOSE, DOCKER_COMPOSE}, method = "getContainerByServiceName", optional = true)
    Object around(Object compose, String service) : inCompose(compose)
            && execution(* getContainerByServiceName(..)) && args(service) {
        return ComposeProject.of(compose).container(service);
    }

    @Advises(value = "org.testcontainers.images.builder.ImageFromDockerfile", method = "resolve", optional = true)
    before() : execution(String org.testcontainers.images.builder.ImageFromDockerfil*.resolve()) {
        DockerStub.buildImage();
    }
}
