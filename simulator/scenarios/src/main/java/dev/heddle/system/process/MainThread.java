package dev.heddle.system.process;

import dev.heddle.api.ApplicationMain;
import dev.heddle.api.ProcessSpec;
import dev.heddle.harness.invariant.FailedExit;
import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.invariant.UnreadableException;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.StableText;
import dev.heddle.harness.world.Excuse;
import dev.heddle.harness.world.Excuses;
import dev.heddle.harness.world.FailureQuestions;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.disk.ProcessEnded;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.InjectedException;
import dev.heddle.harness.world.host.AppVersion;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.tls.Certificates;
import dev.heddle.system.definition.Definition;
import dev.heddle.system.reflection.Internals;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The thread that runs the application's start-up code in one process. It may block like any other thread. */
final class MainThread {
    /** The simulated time after which a main method counts as running, and no longer as starting. */
    private static final long START_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ProcessHost host;
    private final CommandRouter router;
    private final Definition scenario;
    private final ApplicationMain.WithArguments main;
    private final Node node;
    private final Port port;
    private final StartDiagnosis diagnosis;
    private long begunNanos;
    private boolean ended;

    MainThread(ProcessHost host, CommandRouter router, Definition scenario, ApplicationMain.WithArguments main) {
        this.main = main;
        this.host = host;
        this.router = router;
        this.scenario = scenario;
        node = host.process().node();
        port = host.process().jvm().port();
        diagnosis = new StartDiagnosis(host);
    }

    void start() {
        assert !host.launched : "the main method of " + node.name() + " has already been called";
        host.launched = true;
        host.health.launched();
        if (node.version() != AppVersion.ONLY) {
            port.log().notes().add(Note.Kind.EVENT, Clause.of("starts %s", node.version().words()), Note.VERSION);
        }
        host.process().startMain(this::run);
    }

    /** Runs the start-up code. Returns the command receiver chosen by a launcher, or null. */
    private Object startApplication() throws Throwable {
        ProcessSpec.Settings settings = scenario.process(node.index());
        settings.properties.forEach(System::setProperty);
        for (Map.Entry<String, String> file : settings.files.entrySet()) {
            write(file.getKey(), file.getValue().getBytes(StandardCharsets.UTF_8));
        }
        List<String> names =
                Stream.concat(Stream.of(node.name(), "localhost", "127.0.0.1"), settings.hosts.stream()).toList();
        for (Map.Entry<String, String> store : settings.keyStores.entrySet()) {
            write(store.getKey(), Certificates.keyStore(names, store.getValue()));
        }
        if (usesLauncher()) {
            return scenario.spec.launcher.get();
        }
        router.open();
        main.run(settings.arguments.toArray(String[]::new));
        return null;
    }

    private static void write(String file, byte[] contents) throws IOException {
        Path path = Path.of(file).toAbsolutePath();
        Files.createDirectories(path.getParent());
        Files.write(path, contents);
    }

    private boolean usesLauncher() {
        if (scenario.spec.launcher == null || node.isService() || node.isClient()) {
            return false;
        }
        // A separate program, such as an old version, has its own main method.
        return scenario.process(node.index()).program == null && node.version() != AppVersion.OLD;
    }

    private void run() {
        begunNanos = port.nowNanos();
        Object started;
        try {
            started = startApplication();
        } catch (ProcessEnded | HookError known) {
            throw known;
        } catch (Throwable thrown) {
            Excuse excuse = excuseFor(thrown);
            if (excuse != Excuse.NONE) {
                askUnlessExpected(thrown, excuse);
                host.mainFailed();
                return;
            }
            String failure = "threw " + StableText.of((Object) thrown);
            host.health.failed(failure);
            if (isFirstStart() && !host.health.hasServed()) {
                endIfUnableToStart(failure, thrown);
            }
            if (host.mainOutlivesCluster() || host.isIdle()) {
                host.restart();
            }
            throw Internals.rethrow(thrown);
        } finally {
            ended = true;
        }
        host.health.mainReturned();
        returned(started);
    }

    private Excuse excuseFor(Throwable thrown) {
        if (InjectedException.causes(thrown)) {
            return Excuse.VALID;
        }
        return port.excuses().forFailedMain(node, thrown, stage(), host.health.hasYetToListen());
    }

    private Excuses.ProcessStage stage() {
        // A main method that has shut its own cluster member down is responsible for what follows.
        return host.mainOutlivesCluster() ? Excuses.ProcessStage.RUNNING : host.stage();
    }

    /**
     * Asks about a fault's exception from main, unless the process was on its way out anyway, or is restarted after an
     * injected exception, or after a start during a fault.
     */
    private void askUnlessExpected(Throwable thrown, Excuse excuse) {
        if (host.isEnding() || stage() == Excuses.ProcessStage.LEAVING || !node.up()) {
            return;
        }
        boolean mayRestart =
                excuse == Excuse.VALID && (InjectedException.causes(thrown) || node.isServer() || isComingUp());
        if (!host.endsWithMain()) {
            Throwable readable = UnreadableException.unlessReadable(thrown);
            port.log().notes().addThrow(readable);
            host.awaitEndAfter(readable, mayRestart);
        } else if (!mayRestart) {
            port.question(node, thrown, readable -> FailureQuestions.ofFailedMain(node, readable, true));
        }
    }

    /** Returns true if the process has yet to accept clients, or has hardly run. */
    private boolean isComingUp() {
        long stalledNanos =
                node.stalls().stream().mapToLong(stall -> stall.nanosBetween(begunNanos, port.nowNanos())).sum();
        return host.health.hasYetToListen() || usesLauncher()
                || port.nowNanos() - begunNanos - stalledNanos < START_NANOS;
    }

    private void endIfUnableToStart(String failure, Throwable thrown) {
        if (diagnosis.blameBlockedCall(failure, thrown)) {
            throw new ProcessEnded();
        }
        if (mayAlwaysFail() && (isStarting() || diagnosis.wasRestricted())) {
            throw diagnosis.threw(thrown);
        }
    }

    /** Called when the start-up code has returned, with its result or null. */
    private void returned(Object started) {
        boolean idle = host.isIdle();
        if (idle && isExitAMistake()) {
            diagnosis.report("exited immediately");
            throw HookError.wrong("the application on " + node.name(), "exited immediately; start its actor system or a"
                    + " non-daemon thread" + host.output.lastLines("; "));
        }
        host.markStarted(started);
        router.open();
        if (idle || host.hasEnded()) {
            host.restart();
        }
    }

    private boolean isExitAMistake() {
        // If time has passed, the process is a batch job that has done its work.
        if (hasTimePassed() || host.isAffected()) {
            return false;
        }
        return scenario.spec.identicalNodes && !host.health.isLoneJob();
    }

    private boolean hasTimePassed() {
        return port.nowNanos() != begunNanos;
    }

    /**
     * Returns true if a failure at this point might occur in every execution, and so is a mistake in the scenario.
     * After a fault that the process may have noticed, or in any execution but the first, a failure is a violation.
     */
    private boolean mayAlwaysFail() {
        if (!host.isInFirstExecution() || port.excuses().coverLostContact(node)) {
            return false;
        }
        return !host.isAffected() || !hasTimePassed();
    }

    /** Returns true while the node's first main method is running, unless a fault is likely to have affected it. */
    private boolean isFirstStart() {
        if (ended || node.incarnation() != 1 || node.disk().isFaulty()) {
            return false;
        }
        if (!host.isAffected()) {
            return true;
        }
        // Faults elsewhere have hardly reached a process that has only just begun, and has no actor system yet.
        return isStarting() && !host.plugin.isActive();
    }

    private boolean isStarting() {
        return usesLauncher() || port.nowNanos() - begunNanos < START_NANOS;
    }

    /**
     * Called when the application calls {@link System#exit}. An error status is a failed start or a violation. It is
     * only a question if a fault has affected the process, or if it is a {@linkplain #crashesOnce single crash}. An
     * exit that follows an uncaught exception is not reported again.
     */
    void onExit(int status, boolean orderly) {
        FailedExit exit = new FailedExit(status, orderly);
        if (status != 0) {
            StepNotes.note(Note.Kind.SETBACK,
                    () -> Clause.of(Clause.Type.FAILED_EXIT, "exits with status %s", status));
            host.health.failed(exit.getMessage());
        }
        host.health.ended();
        if (status == 0 || host.hasJustFailed()) {
            return;
        }
        boolean mayBeFailedStart = !host.isAffected() || isFirstStart();
        boolean isCrash = !orderly && crashesOnce();
        if (mayBeFailedStart && !isCrash && !host.health.hasServed()) {
            if (diagnosis.blameBlockedCall(exit.getMessage())) {
                throw new ProcessEnded();
            }
            if (mayAlwaysFail() && (isStarting() || host.serverPorts().isEmpty() || diagnosis.wasRestricted())) {
                throw diagnosis.ended(exit.getMessage());
            }
        }
        if (!host.isAffected() && !isCrash) {
            port.failed(new Failure(node.index(), node.name(), exit));
        } else if (!Carrier.withoutEffect(() -> port.excuses().coverExit(node))) {
            port.question(Carrier.withoutEffect(() -> FailureQuestions.ofExit(node, exit)));
        }
    }

    /**
     * Returns true if halting now would be the node's first crash, and a property checks that the application recovers.
     */
    private boolean crashesOnce() {
        return node.incarnation() == 1 && scenario.hasDeadlines();
    }
}
