package dev.heddle.akka.process;

import akka.actor.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import dev.heddle.harness.disk.PowerLoss;
import dev.heddle.harness.world.HookError;
import dev.heddle.harness.world.Port;
import java.util.List;
import java.util.function.IntFunction;

/** The thread that runs the application's start-up code in one process. It may wait like any other thread. */
final class MainThread {
    /** The number of lines of the application's log that are shown if its start fails. */
    private static final int OUTPUT_LINES = 5;

    private final NodeHost host;
    private final IntFunction<Object> application;
    private final Runnable restart;
    private final Port port;
    private boolean ended;

    /**
     * @param application the start-up code of a node, by the node's number from 1
     * @param restart schedules a restart of the process
     */
    MainThread(NodeHost host, IntFunction<Object> application, Runnable restart) {
        this.restart = restart;
        this.host = host;
        this.application = application;
        port = host.jvm().port();
    }

    void start() {
        host.process.run(host.machine.node.endpoint(), this::run);
    }

    private void run() {
        Object started;
        try {
            started = application.apply(host.machine.node.index() + 1);
        } catch (PowerLoss | HookError known) {
            throw known;
        } catch (Throwable thrown) {
            if (host.isStopping()) {
                restart.run();
                return;
            } else if (!isScenarioAtFault()) {
                throw thrown;
            }
            String output = recentOutput("");
            throw output.isEmpty() ? HookError.threw(hook(), thrown) : HookError.threw(hook(), thrown, output);
        } finally {
            ended = true;
        }
        boolean idle = host.system() == null && !host.process.hasThreads();
        if (idle && port.faultFree() && host.hasIdenticalPeers()) {
            throw HookError.wrong("the application on " + host.name(), "has ended: it started no actor system, and no"
                    + " thread other than daemons" + recentOutput("; "));
        }
        host.hasStarted();
        host.wire.listen();
        host.reception.open(started instanceof ActorRef actor ? actor : started == null ? null : classic(started));
        if (idle || host.hasEnded()) {
            restart.run();
        }
    }

    /** Returns the classic reference to a typed actor, or null for any other object. */
    private static ActorRef classic(Object started) {
        return started instanceof akka.actor.typed.ActorRef<?> typed ? Adapter.toClassic(typed) : null;
    }

    /** Returns true if a failure of the start-up code is a mistake in the scenario, and not the result of a fault. */
    private boolean isScenarioAtFault() {
        return !ended && host.machine.node.incarnation() == 1 && (port.faultFree() || host.system() == null);
    }

    /** Called when the application calls {@link System#exit}. Throws if the node's first start has failed. */
    void exits(int status) {
        if (status != 0 && isScenarioAtFault()) {
            throw HookError.wrong(hook(), "called System.exit(" + status + ")" + recentOutput("; "));
        }
    }

    private String hook() {
        return "the start of " + host.name();
    }

    private String recentOutput(String separator) {
        List<String> lines = port.log().recent();
        return lines.isEmpty() ? "" : separator + "the application's last output: "
                + String.join(" | ", lines.subList(Math.max(0, lines.size() - OUTPUT_LINES), lines.size()));
    }
}
