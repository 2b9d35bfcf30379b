package dev.heddle.system.process;

import dev.heddle.api.ScenarioSpec;
import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.schedule.event.TimerKind;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.Excuses;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.EnvironmentTimer;
import dev.heddle.harness.world.delivery.Harm;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.host.AppVersion;
import dev.heddle.harness.world.host.NodeProcess;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.system.cluster.ClusterEnvironment;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** One process of a node, with its life cycle. The node restarts when the process exits, as a pod does. */
public final class ProcessHost implements NodeProcess {
    private static final long RESTART_NANOS = TimeUnit.SECONDS.toNanos(5);

    final ProcessPlugin plugin;
    final ProcessHealth health;
    final ProcessOutput output = new ProcessOutput();
    final AppVersion version;
    private final SimulatedProcess process;
    private final World world;
    private final ClusterEnvironment cluster;
    /** True once the main method has been called. */
    boolean launched;
    private boolean starting = true;
    /** True once the process has received the signal to terminate. */
    private boolean signaled;
    /** True from the request to shut down, which precedes the signal by a step. */
    private boolean isAskedToStop;

    /** True once nothing but its shutdown hooks keeps the process from exiting. */
    private boolean ending;

    /** Present until it is known whether the JVM lives on without its main thread. */
    private Optional<FailedMain> failedMain = Optional.empty();

    private HookState hooks = HookState.WAITING;
    private boolean hadHooks;

    /** The delay before the node's next process starts. */
    long pauseBeforeNextNanos;

    /** The progress of the shutdown hooks. */
    private enum HookState {
        WAITING, RUNNING, ENDED
    }

    ProcessHost(SimulatedProcess process, World world, Deployment deployment, ClusterEnvironment cluster) {
        this.process = process;
        this.world = world;
        this.cluster = cluster;
        version = process.node().version();
        health = new ProcessHealth(this, cluster.scenario(), world);
        process.onDenial(health::blocked);
        plugin = deployment.start(this);
        process.threads().onThreadEnd(this::restartIfEnded);
        holdDeadlinesUntilLaunch(process.node().incarnation());
    }

    public SimulatedProcess process() {
        return process;
    }

    public ClusterEnvironment cluster() {
        return cluster;
    }

    /** Returns the client with the given name. */
    public Endpoint client(String name) {
        return world.client(name);
    }

    /** Returns true while the start-up code is running. */
    public boolean isStarting() {
        return starting;
    }

    /** @param result the result of the start-up code, or null */
    void markStarted(Object result) {
        assert starting : "the start-up code of " + process.node().name() + " has ended twice";
        starting = false;
        plugin.started(result);
    }

    /** Returns true if failures of the actor library are {@linkplain Excuses#coverStoppingLibrary expected}. */
    public boolean isStopping() {
        return world.port().excuses().coverStoppingLibrary(process.node(), stage());
    }

    Excuses.ProcessStage stage() {
        if (plugin.isLeaving()) {
            return Excuses.ProcessStage.LEAVING;
        }
        return starting ? Excuses.ProcessStage.STARTING : Excuses.ProcessStage.RUNNING;
    }

    /** See {@link World#isFirstExecution}. */
    boolean isInFirstExecution() {
        return world.isFirstExecution();
    }

    boolean wasAskedToEnd() {
        return signaled;
    }

    /** Returns the ports on which the application listens, excluding those used by its actor library. */
    List<Integer> serverPorts() {
        return process.jvm().tcp().portsOf(process.node()).stream().filter(port -> !plugin.usesPort(port)).toList();
    }

    /** Returns true if the application has shut its cluster member down, and its main method has yet to return. */
    boolean mainOutlivesCluster() {
        return starting && !signaled && plugin.wasStoppedByApplication();
    }

    /** See {@link Excuses#isAffected}. */
    boolean isAffected() {
        return world.port().excuses().isAffected(process.node());
    }

    /** Returns true if an uncaught exception of this process has been reported in the current step. */
    boolean hasJustFailed() {
        Failure failure = world.cluster().failure();
        return failure != null && failure.node() == process.node().index();
    }

    /** Returns true if the process ends or is restarted once its main method has thrown. */
    boolean endsWithMain() {
        return hasLivenessProbe() || isIdle();
    }

    /** Called when a fault has made the main method throw. As in a real JVM, the other threads go on. */
    void mainFailed() {
        if (endsWithMain()) {
            restart();
            return;
        }
        StepNotes.note(Note.Kind.SETBACK,
                () -> Clause.of("loses its main thread, while others go on; no liveness probe restarts it"));
        health.lostMainThread();
        markStarted(null);
        restartIfEnded();
    }

    void awaitEndAfter(Throwable thrownByMain, boolean mayRestart) {
        failedMain = Optional.of(new FailedMain(world, process.node(), thrownByMain, mayRestart));
    }

    /** Called when the process crashes or is asked to stop, and when the execution ends. */
    void judgeFailedMain() {
        failedMain.ifPresent(FailedMain::outlived);
        failedMain = Optional.empty();
    }

    /** Returns true if neither an actor library nor a thread keeps the JVM alive. */
    boolean isIdle() {
        return !plugin.isActive() && !process.hasThreads();
    }

    /** Returns true also for a server or a launcher's process, whose main method is not under test. */
    public boolean hasLivenessProbe() {
        ScenarioSpec spec = cluster.scenario().spec;
        return spec.livenessProbe || spec.launcher != null || process.node().isServer();
    }

    boolean hasEnded() {
        if (mainOutlivesCluster()) {
            return false;
        }
        boolean idle = !starting && !process.hasThreads();
        return plugin.isActive() ? plugin.hasEnded(signaled || idle) : idle;
    }

    /** Records that a process on its way out may drop requests, if a fault is the reason. */
    private void markExit() {
        Node node = process.node();
        if (isAffected() && !node.isService()) {
            world.port().marks().addWhile(node, Harm.LOSS, process::isAlive);
        }
        holdDeadlinesUntilLaunch(node.incarnation() + 1);
    }

    private void holdDeadlinesUntilLaunch(int incarnation) {
        Node node = process.node();
        if (isAffected()) {
            world.port().marks().addAftereffect(() -> node.incarnation() < incarnation || awaitsLaunch(node));
        }
    }

    private static boolean awaitsLaunch(Node node) {
        return node.handle() instanceof ProcessHost current && !current.launched;
    }

    /** Restarts the node if the process has nothing left to do. */
    public void restartIfEnded() {
        if (hasEnded()) {
            restart();
        }
    }

    @Override
    public boolean isServing() {
        return launched && !isAskedToStop && !signaled && !ending && plugin.hasJoined();
    }

    @Override
    public boolean isEnding() {
        return isAskedToStop || ending || plugin.wasExpelled();
    }

    @Override
    public void shutDown() {
        judgeFailedMain();
        isAskedToStop = true;
        markExit();
        later(TimerKind.SHUTDOWN.label(), 0, () -> {
            signaled = true;
            runHooks();
            if (!plugin.shutDown()) {
                restart();
            }
        });
    }

    /** Ends the process when its shutdown hooks have run, and then restarts the node. */
    void restart() {
        failedMain.ifPresent(FailedMain::exited);
        failedMain = Optional.empty();
        markExit();
        ending = true;
        health.ended();
        runHooks();
        if (hooks != HookState.ENDED) {
            // The last hook calls this method again.
            return;
        }
        boolean isKilledBySignal = signaled && (!plugin.isActive() || plugin.isRunning());
        if (hadHooks || isKilledBySignal) {
            // No code may run after the shutdown hooks or the signal, so exit now and delay the next main method
            // instead.
            pauseBeforeNextNanos = RESTART_NANOS;
            restartAfter(0);
        } else {
            restartAfter(RESTART_NANOS);
        }
    }

    private void runHooks() {
        if (hooks != HookState.WAITING) {
            return;
        }
        if (process.shutdownHooks().isEmpty()) {
            hooks = HookState.ENDED;
            return;
        }
        hooks = HookState.RUNNING;
        hadHooks = true;
        later("shutdown-hooks", 0, () -> process.run(process.node().endpoint(), () -> {
            process.shutdownHooks().run();
            assert hooks == HookState.RUNNING : "the shutdown hooks have run twice";
            hooks = HookState.ENDED;
            if (ending) {
                restart();
            }
        }));
    }

    void restartAfter(long nanos) {
        later("restart", nanos, () -> {
            world.operator().crash(process.node());
            world.operator().start(process.node());
        });
    }

    /** Runs an action after a simulated delay, unless the node has crashed by then. */
    public void later(String name, long nanos, Runnable action) {
        world.port().arm(new EnvironmentTimer(process.node(), name, world.nowNanos() + nanos, action));
    }
}
