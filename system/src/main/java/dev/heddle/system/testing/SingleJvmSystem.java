package dev.heddle.system.testing;

import dev.heddle.harness.invariant.FailedExit;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.ComputingCost;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.system.suite.TestCheck;
import dev.heddle.system.suite.TestProgram;
import java.util.List;
import java.util.function.BiConsumer;

/** The JVM of an ordinary test class. After the tests, it checks the threads that they have started. */
final class SingleJvmSystem extends TestSystem {
    private SimulatedProcess process;
    private Thread main;
    /** The tracker for threads started by the tests, or null if only one test's result is needed. */
    private ThreadWatch watch;
    /** The grace period for the remaining threads, or null until the tests have ended. */
    private GracePeriod grace;

    SingleJvmSystem(TestProgram program, String focus, World world, BiConsumer<SimulatedProcess, TestProgram> plugin) {
        super(program, focus, world, plugin);
    }

    @Override
    void launch(SimulatedProcess started) {
        process = started;
        grace = null;
        boolean runsAllTests = focus.isEmpty();
        if (runsAllTests || TestCheck.named(focus).isWarning()) {
            watch = new ThreadWatch(program, process.threads(), this::note);
            process.threads().listen(watch);
        }
        progress.onResult((test, result) -> started.computes(ComputingCost.TEST, 1));
        process.onExit(this::onExit);
        startMain(process, 0, this::runMain);
    }

    private void runMain() {
        main = Thread.currentThread();
        runTests(process, progress);
        end(true);
        // A blocked call or an exceeded limit may have broken the threads of any test.
        if (watch != null && !progress.hasUncontrolledResult()) {
            grace = new GracePeriod(world.time(), world.history(), world::armed,
                    TestCheck.named(focus).isAboutWaiting());
        }
    }

    /** Stops checking threads, because they may behave differently without Heddle from now on. */
    @Override
    void afterUncontrolledCall() {
        if (grace != null && progress != null) {
            progress.threadsChecked(Carrier.withoutEffect(() -> watch.reportDeaths()));
        }
    }

    /** Fails the running test instead of ending the process, so that the other tests still run. */
    private void onExit(int status, boolean orderly) {
        FailedExit exit = new FailedExit(status, orderly);
        progress.exits(exit);
        afterUncontrolledCall();
        noteFailure(exit);
        throw exit;
    }

    @Override
    List<TestThread> waitingMains() {
        return List.of(new TestThread(process, main));
    }

    @Override
    public boolean isFinished() {
        if (progress == null || grace == null) {
            return super.isFinished();
        }
        advanceGracePeriod();
        return progress.threads().isPresent();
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
}
