package dev.heddle.system.testing;

import dev.heddle.harness.invariant.FailedExit;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.ComputingCost;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.WorkerPool;
import dev.heddle.system.suite.TestCheck;
import dev.heddle.system.suite.TestProgram;
import dev.heddle.system.suite.ThreadReport;
import java.util.List;
import java.util.function.BiConsumer;

/** The JVM of an ordinary test class. After the tests, it checks the threads that they have started. */
final class SingleJvmSystem extends TestSystem {
    private SimulatedProcess process;
    private Thread main;
    /** The grace period for the remaining threads, or null until the tests have ended. */
    private GracePeriod grace;

    SingleJvmSystem(TestProgram program, String focus, World world, BiConsumer<SimulatedProcess, TestProgram> plugin) {
        super(program, focus, world, plugin);
    }

    @Override
    void launch(SimulatedProcess started) {
        process = started;
        grace = null;
        progress.onResult((test, result) -> started.computes(ComputingCost.TEST, 1));
        process.onExit(this::onExit);
        startMain(process, 0, this::runMain);
    }

    private void runMain() {
        main = Thread.currentThread();
        runTests(process, progress);
        end(true);
        boolean checksThreads = focus.isEmpty() || TestCheck.named(focus).isWarning();
        // A blocked call or an exceeded limit may have broken the threads of any test.
        if (checksThreads && !progress.hasUncontrolledResult()) {
            grace = new GracePeriod(world.time(), world.history(), world::armed,
                    TestCheck.named(focus).isAboutWaiting());
        }
    }

    /** Stops checking threads, because they may behave differently without Heddle from now on. */
    @Override
    void afterUncontrolledCall() {
        if (grace != null && progress != null) {
            progress.threadsChecked(ThreadReport.NONE);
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
        if (process.threads().isAnyAlive() || hasUnfinishedTask()) {
            grace.chargeLastStep();
            if (grace.allowsAnotherStep()) {
                return;
            }
        }
        progress.threadsChecked(grace.isInconclusive() ? ThreadReport.NONE : watch.report(process.threads()));
    }

    /** Returns true if a task is ready or waits, in a pool that has no threads of its own, such as the common pool. */
    private boolean hasUnfinishedTask() {
        return world.ready().stream().anyMatch(WorkerPool.Submitted.class::isInstance)
                || process.runtime().suspended().stream().anyMatch(SimulatedThread::isInTask);
    }
}
