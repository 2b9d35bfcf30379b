package dev.heddle.jvm.thread;

import dev.heddle.harness.world.thread.ExecutionThreads;
import dev.heddle.jvm.fiber.Fibers;
import java.lang.management.ManagementFactory;
import java.lang.management.MonitorInfo;
import java.lang.management.ThreadInfo;
import java.util.Optional;

/**
 * The wait of the running thread for a monitor that Heddle does not simulate, and that a suspended thread holds. The
 * execution is stuck then, so any thread may inspect it.
 */
public final class JdkLockWait {
    final SimulatedThread blocked;
    final SimulatedThread holder;
    final MonitorInfo[] monitorsOfBlocked;

    private JdkLockWait(SimulatedThread blocked, SimulatedThread holder, MonitorInfo[] monitorsOfBlocked) {
        this.blocked = blocked;
        this.holder = holder;
        this.monitorsOfBlocked = monitorsOfBlocked;
    }

    /** Returns the wait of the code on an operating system's thread, unless no thread of its simulation blocks it. */
    public static Optional<JdkLockWait> of(Thread real) {
        Carrier carrier = Carrier.of(ExecutionThreads.runningOn(real));
        SimulatedThread blocked = carrier == null ? null : carrier.mounted;
        ThreadInfo info =
                ManagementFactory.getThreadMXBean().getThreadInfo(new long[] {real.threadId()}, true, false)[0];
        if (blocked == null || info == null) {
            return Optional.empty();
        }
        return blocked.process.runtime.suspended.stream().filter(other -> blocks(other, real, info))
                .findFirst().map(holder -> new JdkLockWait(blocked, holder, info.getLockedMonitors()));
    }

    /** A thread's report names the monitor and its owner only if the owner has an operating system's thread. */
    private static boolean blocks(SimulatedThread other, Thread waiter, ThreadInfo report) {
        Thread holder = WorkerThread.isRelayed(other.thread) ? other.thread : other.carrier.thread;
        return Fibers.isSuspended(holder)
                ? Fibers.blocks(holder, waiter)
                : Fibers.hostOf(holder).threadId() == report.getLockOwnerId();
    }

    /**
     * Terminates the holder, so that an aborted execution can end. The blocked thread gets the monitor while the holder
     * is still unwinding, so it is kept out until then. Returns at once: if the holder needs a monitor of the
     * blocked thread in order to unwind, both stay stuck.
     */
    public void endHolder() {
        Thread unwinder = new Thread(() -> blocked.carrier.whileExcluded(this::unwindHolder), "heddle-unblock");
        unwinder.setDaemon(true);
        unwinder.start();
    }

    private void unwindHolder() {
        ExecutionThreads threads = holder.process.runtime.world.threads();
        assert threads.isAborted() : "an execution cannot go on without one of its threads";
        threads.runInPlaceOfBlocked(() -> holder.process.node().asIfDown(holder::abandon));
    }
}
