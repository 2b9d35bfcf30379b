package dev.heddle.system.testing;

import dev.heddle.harness.invariant.DataRace;
import dev.heddle.harness.invariant.Deadlock;
import dev.heddle.harness.invariant.FailedExit;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.schedule.event.TimerKind;
import dev.heddle.harness.support.library.SpecialCase;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.harness.world.TargetSystem;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Deviations;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.EnvironmentTimer;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.delivery.Timer;
import dev.heddle.harness.world.disk.ProcessEnded;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.harness.world.host.Impairment;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.thread.TestNode;
import dev.heddle.jvm.process.SimulatedJvm;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.rewriting.RewriterOwner;
import dev.heddle.jvm.statics.Region;
import dev.heddle.jvm.statics.StaticState;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.Unsimulated;
import dev.heddle.system.container.DockerPresence;
import dev.heddle.system.container.LocalServer;
import dev.heddle.system.suite.TestCheck;
import dev.heddle.system.suite.TestFailure;
import dev.heddle.system.suite.TestProgram;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestResult;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** A JVM whose main thread runs tests. Each execution has a new process, with new static fields. */
final class TestSystem implements TargetSystem {
    /** The simulated time after which a test counts as hanging. */
    private static final long PATIENCE_MINUTES = 10;
    private static final int MAX_REMEMBERED = 1_000;

    private final TestProgram program;
    private final String focus;
    private final World world;
    private final BiConsumer<SimulatedProcess, TestProgram> plugin;
    private final StaticState initial = new StaticState(Region.ofBuild());
    private final SimulatedJvm jvm;

    /** The exceptions recorded in this execution. */
    private final List<Throwable> thrown = new ArrayList<>();
    /** The names of the framework's own threads, which make no test concurrent. */
    private final Set<String> reporters = new HashSet<>();
    private SimulatedProcess process;
    private TestProgress progress;
    private Thread main;
    private boolean over;
    /** The tracker for threads started by the tests, or null if only one test's result is needed. */
    private ThreadWatch watch;
    /** The grace period for the remaining threads, or null until the tests have ended. */
    private GracePeriod grace;

    /** The number of results reported before the running test started. */
    private int finished;

    /** The step and the time at which the running test started. */
    private long sinceStep;
    private long sinceNanos;

    /** True if the running test was interrupted, because it hangs. */
    private boolean interrupted;

    TestSystem(TestProgram program, String focus, World world, BiConsumer<SimulatedProcess, TestProgram> plugin) {
        this.plugin = plugin;
        this.program = program;
        this.focus = focus;
        this.world = world;
        world.deviations().enable();
        world.history().watch(this::onCreated);
        world.history().watchSteps(action -> {
            if (progress != null && action instanceof Pending pending) {
                progress.leftovers().beginStep(pending);
            }
        });
        jvm = new SimulatedJvm(world, program.loader(), initial);
        jvm.races().onFailure(this::onRace);
        if (program.loader() instanceof RewriterOwner owner) {
            world.network().impairments().allowOnLoopback(Impairment.ofTests(owner.settings().network()));
        }
    }

    @Override
    public void start(Node node) {
        progress = program.begin(world.history()::steps);
        // Declare faults up front: a search would otherwise see a fault later than its replay does, and their verdicts
        // could differ.
        if (!world.network().impairments().onLoopback().stream().allMatch(Impairment::isOrdinary)) {
            world.port().expectFaults();
        }
        over = false;
        reporters.clear();
        beginTest();
        boolean byAllNodes = false;
        process = jvm.start(node, initial.restarted(world::seed, byAllNodes));
        process.runsAlone(Map.of());
        process.trackLeftovers(progress.leftovers());
        plugin.accept(process, program);
        if (program.isDockerHidden()) {
            DockerPresence.hideFrom(process);
        }
        process.onRefusal(behavior -> {
            progress.refused(behavior);
            cancelGracePeriod();
        });
        process.onDenial(behavior -> {
            progress.denied(behavior);
            cancelGracePeriod();
        });
        grace = null;
        boolean runsAllTests = focus.isEmpty();
        if (runsAllTests || TestCheck.named(focus).isWarning()) {
            watch = new ThreadWatch(program, process.threads(), this::note);
            process.threads().listen(watch);
        }
        process.onExit(this::onExit);
        process.onCatch(world.log().notes().areWanted() ? this::noteFailure : null);
        if (TestProgram.isDefaultSchedule(world.seed())) {
            TestProgress current = progress;
            BooleanSupplier isByTest = program::isInCodeOfTest;
            // The first call links lambdas, which must not happen while the JDK is linking another one.
            program.isInCodeOfTest();
            process.onVariation(() -> current.varied(isByTest));
        }
        thrown.clear();
        jvm.becomesConcurrent();
        arm(TimerKind.MAIN.label(), world.nowNanos(), () -> process.run(node.endpoint(), this::runTests));
        armTimeLimit();
    }

    private void runTests() {
        main = Thread.currentThread();
        progress.leftovers().beginTests();
        try {
            LocalServer.offerConfigured(process);
            program.run();
        } catch (ProcessEnded | HookError known) {
            throw known;
        } catch (Throwable failure) {
            progress.finished(TestProgress.FIXTURE, TestResult.Status.FAILED, failure);
        }
        progress.ended(true);
        over = true;
        // A blocked call or an exceeded limit may have broken the threads of any test.
        if (watch != null && !progress.hasUncontrolledResult()) {
            grace = new GracePeriod(world.time(), world.history(), world::armed,
                    TestCheck.named(focus).isAboutWaiting());
        }
    }

    /** Stops checking threads after one of them has made a call that behaves differently without Heddle. */
    private void cancelGracePeriod() {
        if (grace != null && progress != null) {
            progress.threadsChecked(Carrier.withoutEffect(() -> watch.reportDeaths()));
        }
    }

    /** Lets the remaining threads continue, and checks them once they have ended or their time is up. */
    private void advanceGracePeriod() {
        if (progress.threads().isPresent()) {
            return;
        }
        if (process.threads().isAnyAlive()) {
            grace.chargeLastStep();
            if (grace.allowsAnotherStep()) {
                return;
            }
        }
        progress.threadsChecked(grace.isInconclusive() ? watch.reportDeaths() : watch.reportDeathsAndWaits());
    }

    private void onCreated(Pending pending) {
        if (progress == null) {
            return;
        }
        progress.leftovers().created(pending);
        if (world.history().current() instanceof Pending cause) {
            pending.continues(cause);
        }
        boolean waitOfTest = pending.receiver().name().equals(TestNode.NAME)
                && (pending instanceof Timer || pending.label().equals(Deviations.RESUME));
        if (waitOfTest || reporters.contains(pending.receiver().name())) {
            return;
        }
        // A framework starts its reporters before it runs any of the user's code.
        if (!progress.isConcurrent() && Unsimulated.call(TestSystem::isInReporter)) {
            reporters.add(pending.receiver().name());
        } else {
            progress.createdWork();
        }
    }

    private static boolean isInReporter() {
        return StackWalker.getInstance().walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                .anyMatch(SpecialCase.TEST_REPORTER::appliesTo));
    }

    /** Fails the running test instead of ending the process, so that the other tests still run. */
    private void onExit(int status, boolean orderly) {
        FailedExit exit = new FailedExit(status, orderly);
        progress.exits(exit);
        cancelGracePeriod();
        noteFailure(exit);
        throw exit;
    }

    private void onRace(DataRace race) {
        if (program.takesPartIn(race)) {
            world.port().remark(race.remark());
        } else {
            progress.raced(race);
            noteFailure(new DataRace.DataRaceError(race));
        }
    }

    /** Records an exception when it is first caught. A framework reports a failure much later, after cleaning up. */
    private void noteFailure(Throwable failure) {
        if (world.log().notes().areWanted() && thrown.stream().noneMatch(known -> known == failure)) {
            thrown.add(failure);
            thrown.subList(0, Math.max(0, thrown.size() - MAX_REMEMBERED)).clear();
            note(Carrier.withoutEffect(() -> TestFailure.of(failure, program::location)));
        }
    }

    private void note(TestFailure failure) {
        world.log().notes().add(Note.Kind.FAILURE,
                Clause.value(Carrier.withoutEffect(() -> failure.violation().kind())), "");
    }

    /** Ends the execution before the framework has run all tests. */
    private void endEarly() {
        progress.ended(false);
        over = true;
    }

    private void beginTest() {
        finished = progress.count();
        sinceStep = world.history().steps();
        sinceNanos = world.nowNanos();
        interrupted = false;
    }

    @Override
    public boolean isFinished() {
        if (progress == null) {
            return false;
        }
        if (grace != null) {
            advanceGracePeriod();
            return progress.threads().isPresent();
        }
        Deadlock deadlock = world.cluster().deadlock();
        if (deadlock != null) {
            progress.deadlocked(deadlock.description());
        }
        if (finished != progress.count()) {
            beginTest();
            over |= progress.results().containsKey(focus);
        } else if (progress.leftovers().isRunning()) {
            // The steps of work that an earlier test has left behind do not count against this test's limit.
            sinceStep = Math.min(sinceStep + 1, world.history().steps());
        } else if (world.history().steps() - sinceStep > maxSteps()) {
            String what = "the test took more than " + Quantity.of(maxSteps(), "step")
                    + (world.history().current() instanceof Pending last ? ", the last in " + last.receiver() : "");
            progress.refused(UncontrolledBehavior.overLimit(
                    what, "send fewer messages, or stop actors that keep each other busy", whereMainWaits(what)));
            endEarly();
        }
        return over;
    }

    private long maxSteps() {
        return TestNode.MAX_STEPS * TestProgram.patience(world.seed());
    }

    private void armTimeLimit() {
        arm(TimerKind.TIME_LIMIT.label(), sinceNanos + TimeUnit.MINUTES.toNanos(PATIENCE_MINUTES),
                this::checkTimeLimit);
    }

    /** Interrupts a hanging test so that the next one can run. Ends the execution if that does not help. */
    private void checkTimeLimit() {
        if (over) {
            return;
        }
        if (world.nowNanos() - sinceNanos < TimeUnit.MINUTES.toNanos(PATIENCE_MINUTES)) {
            armTimeLimit();
        } else if (interrupted) {
            endEarly();
        } else {
            Throwable where = whereMainWaits(
                    "the test hangs: it is still waiting after " + PATIENCE_MINUTES + " minutes of simulated time");
            progress.hangs(where);
            noteFailure(where);
            interrupted = true;
            sinceNanos = world.nowNanos();
            armTimeLimit();
            process.run(process.node().endpoint(), main::interrupt);
        }
    }

    private Throwable whereMainWaits(String message) {
        Throwable where = new TimeoutException(message);
        where.setStackTrace(Stream.of(main.getStackTrace())
                .dropWhile(frame -> !frame.getClassName().equals(SimulatedThread.class.getName()))
                .toArray(StackTraceElement[]::new));
        return where;
    }

    private void arm(String name, long dueNanos, Runnable action) {
        world.port().arm(new EnvironmentTimer(process.node(), name, dueNanos, action));
    }

    @Override
    public void abandon(Node node) {
        jvm.abandon(node);
    }

    @Override
    public void observe(Runnable engine) {
        jvm.runEngine(engine);
    }

    @Override
    public void stop(Node node) {
        process = null;
        progress = null;
    }

    @Override
    public Message command(Endpoint client, Node node, String text, int operation) {
        throw new IllegalArgumentException("unexpected command \"" + text + "\": tests do not accept commands");
    }

    @Override
    public NodeView view(Node node) {
        return null;
    }

    @Override
    public void reset() {
        jvm.reset(initial);
    }

    @Override
    public void close() {
        reset();
    }
}
