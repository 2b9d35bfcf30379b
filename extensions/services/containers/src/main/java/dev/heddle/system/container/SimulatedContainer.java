package dev.heddle.system.container;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.schedule.event.TaskKind;
import dev.heddle.harness.world.delivery.NamedTask;
import dev.heddle.jvm.net.WaitQueue;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.WaitingThreads;
import java.net.BindException;
import java.util.concurrent.Callable;

/**
 * A server that the application has started on its own node. It is reachable at {@code localhost}, and stops with the
 * application's process.
 */
public final class SimulatedContainer {
    private final ImageName image;
    private final ContainerSpec spec;
    private final SimulatedProcess process;

    private SimulatedContainer(ImageName image, ContainerSpec spec, SimulatedProcess process) {
        this.image = image;
        this.spec = spec;
        this.process = process;
    }

    /** Blocks the call if there is no server for the image, or if the caller is not a process. */
    public static void requireSupported(ImageName image) {
        KnownImage.of(image);
        if (SimulatedThread.current() == null || SimulatedProcess.current().environment() == null) {
            throw Carrier.refusal(image.startAction() + " outside of a process",
                    "start it from within a process, or give the scenario a server with Scenario.uses");
        }
    }

    /**
     * Starts a {@linkplain #requireSupported supported} container alongside the calling process, and waits until its
     * server accepts clients.
     *
     * @throws Exception if the real container would not start either
     */
    public static SimulatedContainer start(ImageName image, ContainerSpec spec) throws Exception {
        SimulatedProcess parent = SimulatedProcess.current();
        KnownImage known = KnownImage.of(image);
        ContainerImage server = known.load(parent.jvm()).orElseThrow(() -> Carrier.refusal(
                image.startAction() + " without heddle-" + known.id(), known.howToAdd()));
        for (int port : parent.jvm().tcp().portsOf(parent.node())) {
            if (spec.ports().containsValue(port)) {
                throw new BindException("port " + port + " is already allocated");
            }
        }
        String name = known.id() + "-" + (parent.statics().next("containers of " + known.id()) + 1);
        SimulatedContainer container = new SimulatedContainer(image, spec, parent.startContainer(name));
        try {
            server.start(container);
            return container;
        } catch (Exception e) {
            container.stop();
            throw e;
        }
    }

    public ImageName image() {
        return image;
    }

    public ContainerSpec spec() {
        return spec;
    }

    public SimulatedProcess process() {
        return process;
    }

    /** Returns the host port for a container port. A port that is not published gets an unused one. */
    public int hostPort(int port) {
        return spec.ports().containsKey(port) ? spec.ports().get(port) : process.jvm().tcp().freePort();
    }

    /**
     * Tells the user that the server differs from the one in the image.
     *
     * @param server the product and its version
     */
    public void runsInstead(String server) {
        process.jvm().port().remark(new Remark(Remark.Topic.SUBSTITUTED, image.description() + " with " + server));
    }

    /**
     * Reports part of the configuration as unsupported, and returns the error to throw.
     *
     * @param part such as "the file /init.sh"
     */
    public Error unsupported(String part, String remedy) {
        return Carrier.refusal(image.startAction() + " with " + part
                + ", which Heddle does not support", remedy + "; see docs/reference/testcontainers.md");
    }

    /** Runs code on the container's main thread, waits for it to finish, and rethrows any exception. */
    public void runMain(Callable<?> code) throws Exception {
        Completion end = new Completion();
        inNextStep(TaskKind.START.label(), () -> process.startMain(() -> {
            try {
                code.call();
            } catch (Exception e) {
                end.failure = e;
            }
            end.complete();
        }));
        end.await();
        if (end.failure != null) {
            throw end.failure;
        }
    }

    /** Kills the server, and waits until its connections are closed. Its data is lost. */
    public void stop() {
        Completion end = new Completion();
        inNextStep("kill", () -> {
            process.kill();
            end.complete();
        });
        end.await();
    }

    private void inNextStep(String name, Runnable action) {
        process.jvm().port().ready(new NamedTask(process.endpoint(), name, false), action);
    }

    /** The completion of a container task that an application thread waits for. */
    private static final class Completion {
        private final WaitQueue waiting = new WaitingThreads();
        private boolean done;
        private Exception failure;

        void complete() {
            done = true;
            waiting.signal();
        }

        void await() {
            boolean interrupted = false;
            while (!waiting.await(() -> done, WaitQueue.FOREVER)) {
                interrupted |= Thread.interrupted();
            }
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
