package dev.heddle.system.testing;

import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.log.Note;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.thread.Unsimulated;
import dev.heddle.system.suite.MultiJvmResults;
import dev.heddle.system.suite.MultiJvmSpec;
import dev.heddle.system.suite.TestProgram;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.ThreadReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;

/**
 * The JVMs of a {@link MultiJvmSpec}. They run on one machine, so they share its files. A JVM exits after its tests,
 * or when its code says so, and then stays down.
 */
final class MultiJvmSystem extends TestSystem {
    /**
     * The head start of the first JVM, which has the conductor. The others then connect together. A real JVM is slow at
     * first, so a spec may go on before all have connected, and still pass.
     */
    private static final long HEAD_START_NANOS = 100_000_000;

    private final List<Jvm> jvms = new ArrayList<>();
    private MultiJvmResults results;

    MultiJvmSystem(TestProgram program, String focus, World world, BiConsumer<SimulatedProcess, TestProgram> plugin) {
        super(program, focus, world, plugin);
        jvm.shareMachine();
    }

    @Override
    void launch(SimulatedProcess process) {
        boolean isFirst = process.node().index() == 0;
        if (isFirst) {
            jvms.clear();
            results = new MultiJvmResults(progress);
        }
        Jvm launched = new Jvm(process);
        jvms.add(launched);
        process.onExit(launched::onExit);
        if (isFirst) {
            startMain(process, 0, () -> {
                Unsimulated.run(this::startOthers);
                launched.runMain();
            });
        }
    }

    /** Runs in the first step, because a replay cannot postpone a timer that was armed before its schedule began. */
    private void startOthers() {
        jvms.stream().skip(1).forEach(other -> startMain(other.process, HEAD_START_NANOS, other::runMain));
    }

    /** The life cycle of one JVM. */
    private final class Jvm {
        private final SimulatedProcess process;
        private final Node node;
        private final TestProgress own;
        private Thread main;
        private boolean isExiting;
        private boolean isHalted;

        Jvm(SimulatedProcess process) {
            this.process = process;
            node = process.node();
            own = results.progressOf(node.name());
        }

        void runMain() {
            main = Thread.currentThread();
            runTests(process, own);
            Unsimulated.run(() -> results.returned(node.name(), own));
            exit(true);
        }

        void onExit(int status, boolean orderly) {
            world.log().notes().add(Note.Kind.EVENT, Clause.of("exits with status %s", status), "");
            Unsimulated.run(() -> results.exited(node.name(), status, orderly));
            exit(orderly);
            // The call never returns. If the conductor's actor went on, it would pass barriers for a node that is gone.
            new Semaphore(0).acquireUninterruptibly();
        }

        /** @param orderly true to run the shutdown hooks first */
        private void exit(boolean orderly) {
            if (results.isComplete()) {
                end(true);
                return;
            }
            if (!orderly) {
                halt();
            } else if (!isExiting) {
                arm(node, "shutdown-hooks", world.nowNanos(), () -> process.run(node.endpoint(), () -> {
                    process.shutdownHooks().run();
                    halt();
                }));
            }
            isExiting = true;
        }

        private void halt() {
            arm(node, "exit", world.nowNanos(), () -> {
                isHalted = true;
                world.operator().crash(node);
                // The crash has cancelled the node's timers.
                keepTimeLimit();
            });
        }
    }

    @Override
    void end(boolean returned) {
        results.abandon();
        super.end(returned);
        // Each JVM exits after its tests, so none of its threads stays blocked.
        progress.threadsChecked(ThreadReport.NONE);
    }

    @Override
    List<TestThread> waitingMains() {
        return jvms.stream().filter(one -> one.main != null && !one.isExiting)
                .sorted(Comparator.comparingInt(one -> one.own.count()))
                .map(one -> new TestThread(one.process, one.main)).toList();
    }

    @Override
    boolean hasFailedElsewhere() {
        return results.hasFailure();
    }

    @Override
    int reportedResults() {
        int results = 0;
        for (Jvm one : jvms) {
            results += one.own.count();
        }
        return results;
    }

    @Override
    public void stop(Node node) {
        jvm.tcp().crashed(node);
        boolean endsExecution = !jvms.get(node.index()).isHalted;
        if (endsExecution) {
            super.stop(node);
        }
    }
}
