package dev.heddle.system.testing;

import dev.heddle.harness.invariant.DataRace;
import dev.heddle.harness.invariant.Deadlock;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.schedule.event.TimerKind;
import dev.heddle.harness.support.library.SpecialCase;
import dev.heddle.harness.support.random.Mix64;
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
import dev.heddle.system.suite.Symptom;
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

/**
 * The JVMs whose main threads run tests, with the limits for each test. Each execution has new processes, with new
 * static fields.
 */
abstract sealed class TestSystem implements TargetSystem permits SingleJvmSystem, MultiJvmSystem {
    /** The simulated time after which a test counts as hanging. */
    private static final long PATIENCE_MINUTES = 10;
    private static final int MAX_REMEMBERED = 1_000;

    final TestProgram program;
    final String focus;
    final World world;
    final SimulatedJvm jvm;
    /** The progress of the current execution, or null between executions. */
    TestProgress progress;
    ThreadWatch watch;

    private final BiConsumer<SimulatedProcess, TestProgram> plugin;
    private final StaticState initial = new StaticState(Region.ofBuild());

    /** The exceptions recorded in this execution. */
    private final List<Throwable> thrown = new ArrayList<>();
    /** The names of the framework's own threads, which make no test concurrent. */
    private final Set<String> reporters = new HashSet<>();
    private boolean over;
    /** The node whose timer checks the time limit. */
    private Node timekeeper;

    /** The number of results reported before the running test started. */
    private int finished;

    /** The step and the time at which the running test started. */
    private long sinceStep;
    private long sinceNanos;

    /** True if the running test was interrupted, because it hangs. */
    private boolean interrupted;

    /** The thread that runs the tests in a process. */
    record TestThread(SimulatedProcess process, Thread thread) {}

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
        jvm.races().redirect(this::onRace);
        if (program.loader() instanceof RewriterOwner owner) {
            world.network().impairments().allowOnLoopback(Impairment.ofTests(owner.settings().network()));
        }
    }

    /** Gives a new process its exit handler, and {@linkplain #startMain starts its main thread}. */
    abstract void launch(SimulatedProcess process);

    /** Returns the main threads that still run tests, beginning with the one that is furthest behind. */
    abstract List<TestThread> waitingMains();

    /** Called after a call that Heddle has blocked. */
    void afterUncontrolledCall() {}

    /** Returns true if the running test has failed in one JVM. Its other JVMs may then wait for that one in vain. */
    boolean hasFailedElsewhere() {
        return false;
    }

    /** Returns the number of results that the frameworks have reported. Each of them resets the limits. */
    int reportedResults() {
        return progress.count();
    }

    @Override
    public void start(Node node) {
        boolean isFirst = node.index() == 0;
        if (isFirst) {
            beginExecution();
        }
        launch(startProcess(node));
        if (isFirst) {
            beginTest();
            armTimeLimit();
        }
    }

    private void beginExecution() {
        progress = program.begin(world.history()::steps);
        watch = new ThreadWatch(program, this::note);
        // Declare faults up front: a search would otherwise see a fault later than its replay does, and their verdicts
        // could differ.
        if (!world.network().impairments().onLoopback().stream().allMatch(Impairment::isOrdinary)) {
            world.port().expectFaults();
        }
        over = false;
        reporters.clear();
        thrown.clear();
    }

    private SimulatedProcess startProcess(Node node) {
        long seed = node.index() == 0 ? world.seed() : Mix64.mix(world.seed(), node.index());
        boolean byAllNodes = false;
        SimulatedProcess process = jvm.start(node, initial.restarted(() -> seed, byAllNodes));
        process.runsAlone(Map.of());
        process.trackLeftovers(progress.leftovers());
        process.threads().listen(watch);
        process.futures().listen(watch);
        plugin.accept(process, program);
        if (program.isDockerHidden()) {
            DockerPresence.hideFrom(process);
        }
        process.onRefusal(behavior -> {
            progress.refused(behavior);
            afterUncontrolledCall();
        });
        process.onDenial(behavior -> {
            progress.denied(behavior);
            afterUncontrolledCall();
        });
        process.onCatch(world.log().notes().areWanted() ? this::noteFailure : null);
        if (TestProgram.isDefaultSchedule(world.seed())) {
            TestProgress current = progress;
            BooleanSupplier isByTest = program::isInCodeOfTest;
            // The first call links lambdas, which must not happen while the JDK is linking another one.
            program.isInCodeOfTest();
            process.onVariation(() -> current.varied(isByTest));
        }
        jvm.becomesConcurrent();
        return process;
    }

    final void startMain(SimulatedProcess process, long delayNanos, Runnable main) {
        Node node = process.node();
        arm(node, TimerKind.MAIN.label(), world.nowNanos() + delayNanos, () -> process.run(node.endpoint(), main));
    }

    /** Runs the tests of a process on the calling thread. */
    final void runTests(SimulatedProcess process, TestProgress receiver) {
        progress.leftovers().beginTests();
        try {
            LocalServer.offerConfigured(process);
            program.run(process.node().index(), receiver);
        } catch (ProcessEnded | HookError known) {
            throw known;
        } catch (Throwable failure) {
            receiver.finished(TestProgress.FIXTURE, TestResult.Status.FAILED, failure);
        }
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

    private void onRace(DataRace race, boolean fails) {
        if (!fails || program.takesPartIn(race)) {
            SimulatedThread thread = SimulatedThread.current();
            watch.record(thread == null ? progress.count() : watch.positionOf(thread), Symptom.ofRace(race));
        } else {
            progress.raced(race);
            noteFailure(new DataRace.DataRaceError(race));
        }
    }

    /** Records an exception when it is first caught. A framework reports a failure much later, after cleaning up. */
    final void noteFailure(Throwable failure) {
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

    /**
     * Ends the tests.
     *
     * @param returned true if the framework has run all of them
     */
    void end(boolean returned) {
        progress.ended(returned);
        over = true;
    }

    private void beginTest() {
        finished = reportedResults();
        sinceStep = world.history().steps();
        sinceNanos = world.nowNanos();
        interrupted = false;
    }

    @Override
    public boolean isFinished() {
        if (progress == null) {
            return false;
        }
        Deadlock deadlock = world.cluster().deadlock();
        if (deadlock != null) {
            progress.deadlocked(deadlock.description());
        }
        over |= progress.count() > 0 && progress.result(focus) != null;
        if (finished != reportedResults()) {
            beginTest();
        } else if (progress.leftovers().isRunning()) {
            // The steps of work that an earlier test has left behind do not count against this test's limit.
            sinceStep = Math.min(sinceStep + 1, world.history().steps());
        } else if (world.history().steps() - sinceStep > maxSteps()) {
            String what = "the test took more than " + Quantity.of(maxSteps(), "step")
                    + (world.history().current() instanceof Pending last ? ", the last in " + last.receiver() : "");
            progress.refused(UncontrolledBehavior.overLimit(
                    what, "send fewer messages, or stop actors that keep each other busy", whereMainWaits(what)));
            end(false);
        }
        return over;
    }

    private long maxSteps() {
        return TestNode.MAX_STEPS * TestProgram.patience(world.seed());
    }

    private void armTimeLimit() {
        timekeeper = world.nodes().stream().filter(Node::up).findFirst().orElseThrow();
        arm(timekeeper, TimerKind.TIME_LIMIT.label(), sinceNanos + TimeUnit.MINUTES.toNanos(PATIENCE_MINUTES),
                this::checkTimeLimit);
    }

    /** Moves the time limit to another node, if its own is down. */
    final void keepTimeLimit() {
        if (!timekeeper.up()) {
            armTimeLimit();
        }
    }

    /** Interrupts a hanging test so that the next one can run. Ends the execution if that does not help. */
    private void checkTimeLimit() {
        if (over) {
            return;
        }
        if (world.nowNanos() - sinceNanos < TimeUnit.MINUTES.toNanos(PATIENCE_MINUTES)) {
            armTimeLimit();
        } else if (interrupted || hasFailedElsewhere()) {
            end(false);
        } else {
            Throwable where = whereMainWaits(
                    "the test hangs: it is still waiting after " + PATIENCE_MINUTES + " minutes of simulated time");
            progress.hangs(where);
            noteFailure(where);
            interrupted = true;
            sinceNanos = world.nowNanos();
            armTimeLimit();
            waitingMains().forEach(main -> main.process.run(main.process.node().endpoint(), main.thread::interrupt));
        }
    }

    private Throwable whereMainWaits(String message) {
        Throwable where = new TimeoutException(message);
        where.setStackTrace(Stream.of(waitingMains().get(0).thread.getStackTrace())
                .dropWhile(frame -> !frame.getClassName().equals(SimulatedThread.class.getName()))
                .toArray(StackTraceElement[]::new));
        return where;
    }

    final void arm(Node node, String name, long dueNanos, Runnable action) {
        world.port().arm(new EnvironmentTimer(node, name, dueNanos, action));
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
