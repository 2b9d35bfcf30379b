package dev.heddle.jvm.thread;

import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.StableText;
import dev.heddle.harness.world.BlockedJob;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.call.CallLog;
import dev.heddle.harness.world.call.CallStack;
import dev.heddle.harness.world.delivery.ClientRequest;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.NamedTask;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.delivery.Timer;
import dev.heddle.harness.world.disk.ProcessEnded;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.harness.world.log.Note;
import dev.heddle.jvm.race.Access;
import dev.heddle.jvm.spin.IdleTurns;
import dev.heddle.jvm.spin.LoopAccessLimit;
import dev.heddle.jvm.spin.WakeUp;
import dev.heddle.jvm.stack.Frames;
import dev.heddle.jvm.stack.SafePoints;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.stream.Stream;

/**
 * A thread of a simulated process: a thread started by the application, or one of a pool's {@link Workers}.
 *
 * <p>Every kind of wait goes through {@link #await}: the thread is suspended until another thread {@linkplain #wake
 * wakes} it or its timer fires, and the engine has chosen it.
 */
public final class SimulatedThread {
    /** The value that means no timeout. */
    public static final long FOREVER = Long.MAX_VALUE;
    /** The minimum wait, equal to Linux's timer slack. It keeps loops of tiny waits from taking too many steps. */
    private static final long SHORTEST_WAIT_NANOS = 50_000;
    /** The maximum finite wait, about 70 years. Longer waits count as infinite, to avoid deadline overflow. */
    private static final long LONGEST_WAIT_NANOS = FOREVER / 4;

    /** The state of a thread, including why it is waiting. */
    enum State {
        NEW, RUNNING, READY, PREEMPTED, PARKED, SLEEPING, SYNCING, WAITING, BLOCKED, ENDED
    }

    final AbstractProcess process;
    final Spinning spinning = new Spinning(this);
    final LeftoverWork.Membership membership;
    final ExecutorMembership executor = new ExecutorMembership();
    /** The objects whose intrinsic locks the thread has taken; it may have released some of them since. */
    final List<Object> locked = new ArrayList<>();
    final String name;
    /** The object that the application knows this thread by. */
    final Thread thread;
    Carrier carrier;
    /** The pool of a worker, or null. */
    final WorkerPool pool;
    /** True while a worker runs a submitted task. */
    private boolean inTask;
    State state = State.NEW;
    /** True once the thread's code has returned, and the JDK releases what it holds. */
    boolean isExiting;
    /** The object that the thread is parked on, or null. */
    Object blocker;
    /** The object whose intrinsic lock the thread needs in order to continue, or null. */
    Object lock;
    /** True during a call to {@code wait} on {@link #lock}. */
    boolean inWait;
    /** True if the last call to {@code wait} was ended by a notification. */
    boolean notified;
    /** The message, timer or task that the thread was processing when it was last suspended. */
    Pending handled;
    /** The number of nested calls to {@link #withoutPreemption}. */
    private int atomicSections;
    private Access nextAccess;
    private long preemptedAtStep;
    private boolean atInnerPoint;
    /** The number of times that the thread has been suspended. */
    int suspensions;
    private long suspendedNanos;
    /** The value of {@link #suspensions} when the {@link DeadlockDetector} last armed a timer. */
    int watchedAt;
    /** True if the pool has added a compensating thread while this thread waits. */
    boolean replaced;
    /** True if the thread has been unparked, so that its next call to {@code park} returns immediately. */
    boolean permit;
    /** The interrupt status while the thread is suspended. */
    boolean interrupted;
    /** True if another thread has interrupted this one since its current task began. */
    boolean wasInterrupted;
    final RealThread real = new RealThread(this);
    private final LoopAccessLimit loopAccesses = new LoopAccessLimit();
    final IdleTurns idleTurns = new IdleTurns();
    /** The step in which the thread's last timeout fired. */
    private long timedOutAtStep = -1;
    private Endpoint owner;
    private Object attachment;
    private Timer timeout;

    /** Creates the counterpart of a thread that the application starts. */
    SimulatedThread(AbstractProcess process, Thread started) {
        this.process = process;
        name = started.getName();
        pool = null;
        thread = started;
        membership = process.leftovers.newMembership();
    }

    /** Creates a worker. The pool is null for a worker that is not in one. */
    SimulatedThread(AbstractProcess process, String name, WorkerPool pool) {
        this.process = process;
        this.name = name;
        this.pool = pool;
        ForkJoinPool commonPool = pool == null ? null : pool.commonPool();
        thread = Unsimulated.call(() -> new WorkerThread(this, commonPool).thread);
        membership = process.leftovers.newMembership();
    }

    /** Returns the simulated thread that the calling thread runs, or null. */
    public static SimulatedThread current() {
        Carrier carrier = Carrier.of(Thread.currentThread());
        return carrier == null ? null : carrier.running;
    }

    /** Returns the actor or thread on whose behalf the calling code runs, or null if it belongs to no node. */
    public static Endpoint currentOwner() {
        SimulatedThread thread = current();
        return thread == null ? null : thread.owner;
    }

    /** Returns the counterpart of a thread that the application has started or of a busy worker, otherwise null. */
    public static SimulatedThread on(Thread thread) {
        WorkerThread own = WorkerThread.of(thread);
        if (own != null) {
            return own.isBusy() ? own.worker : null;
        }
        Carrier carrier = thread == null ? null : Carrier.of(thread);
        return carrier == null ? null : carrier.resident;
    }

    /** Returns the thread's name for reports. */
    public String name() {
        return name.isEmpty() ? "thread" : StableText.of(name);
    }

    /** Returns true during a call to {@link Object#wait}. */
    public boolean isInWait() {
        return inWait;
    }

    public boolean hasEnded() {
        return state == State.ENDED;
    }

    public boolean isExiting() {
        return isExiting;
    }

    public AbstractProcess process() {
        return process;
    }

    /** Returns the actor or thread on whose behalf the code is running, or null in the background process. */
    public Endpoint owner() {
        return owner;
    }

    public void owner(Endpoint actor) {
        owner = actor;
    }

    /** Returns the adapter's object for this thread, or null. */
    public Object attachment() {
        return attachment;
    }

    public void attach(Object value) {
        attachment = value;
    }

    public Spinning spinning() {
        return spinning;
    }

    /** Returns the object that the application knows this thread by. */
    public Thread realThread() {
        return thread;
    }

    /** Returns the stack of this suspended thread. */
    StackTraceElement[] stack() {
        return thread.getStackTrace();
    }

    /** Returns the application's line at which this suspended thread waits, or else the thread's name. */
    public String lineOfWait() {
        return process.frames().siteIn(stack()).map(Note.Site::location).orElse(name);
    }

    /** Returns the thread that holds the monitor or the JDK's lock for which this thread waits, or null. */
    public SimulatedThread holderOfAwaitedLock() {
        return state == State.BLOCKED ? process.runtime.locks.holder(lock) : on(RealThread.ownerOf(blocker));
    }

    /** Returns the monitor for which this thread waits, the object on which it is parked, or null. */
    public Object awaitedObject() {
        return lock != null ? lock : blocker;
    }

    /** Describes the wait of this suspended thread. */
    BlockedJob asBlockedJob() {
        StackTraceElement[] stack = stack();
        CallStack calls = process.frames().callStackOf(() -> stack);
        boolean awaitsWork = pool != null && !Frames.isInHandler(thread) && Frames.isIdleIn(calls.callee());
        String method = calls.methods().isEmpty() ? name : calls.methods().get(0);
        return new BlockedJob(owner.requireNode(), lineOfWait(), method, suspendedNanos, awaitsWork);
    }

    // ---- workers ----

    /** Begins a job of this worker, whose thread must be the current one. */
    void mount(Endpoint actor) {
        assert state == State.NEW || state == State.ENDED : "a worker runs one job at a time";
        owner = actor;
        state = State.RUNNING;
        membership.reassign();
        wasInterrupted = false;
        real.borrow();
        beginRunning();
    }

    void unmount() {
        state = State.ENDED;
        spinning.endRunning();
        process.runtime.locks.ended(this);
        real.giveBack();
        loopAccesses.reset();
    }

    /** Returns true for an application thread, and false for a worker. */
    public boolean isApplicationThread() {
        return WorkerThread.of(thread) == null;
    }

    /** Returns the pool of a worker, or null. */
    public WorkerPool pool() {
        return pool;
    }

    /** Returns true if the pool has added another thread in place of this suspended one. */
    public boolean isReplaced() {
        return replaced;
    }

    /** Runs a task that was submitted to this worker's pool. */
    public void runTask(Runnable task) {
        inTask = true;
        try {
            task.run();
            noteTask();
        } finally {
            inTask = false;
        }
    }

    public boolean isInTask() {
        return inTask;
    }

    /** Returns this thread's place in a JDK pool. */
    public ExecutorMembership executor() {
        return executor;
    }

    /** Forgets the interrupts before a pool's next task, unless one is still pending. The caller is this thread. */
    public void beginTask() {
        wasInterrupted = Thread.currentThread().isInterrupted();
    }

    /** Returns true if the current task, or else the thread, has been interrupted. */
    public boolean wasInterrupted() {
        return wasInterrupted;
    }

    // ---- failures ----

    /** Reports an exception that terminated the thread's code. */
    public void uncaught(Throwable thrown) {
        Port port = process.runtime.port;
        Endpoint culprit = owner != null ? owner : port.running();
        if (thrown instanceof HookError error) {
            throw error;
        }
        if (UncaughtErrors.isMemoryExhausted(thrown)) {
            // The available memory differs between runs, so this cannot be replayed.
            port.uncontrolled(new UncontrolledBehavior(
                    Clause.of("%s ran out of memory (%s)", Clause.subject(culprit == null ? name : culprit.name()),
                            thrown.getMessage()),
                    "use less memory in the handler, or increase the heap size, for example with"
                            + " HEDDLE_JAVA_OPTIONS=-Xmx4g",
                    thrown, true));
        } else if (!(thrown instanceof ProcessEnded) && culprit != null && process.isAlive()) {
            Failure failure = new Failure(culprit.node().index(), culprit.name(), thrown);
            if (isApplicationThread() && !isInPool(failure.cause())) {
                port.threadDied(culprit.node(), failure);
            } else {
                port.failed(failure);
            }
        }
    }

    /** Returns true if the thread that an exception ends belongs to an executor, which starts another when needed. */
    private boolean isInPool(Throwable thrown) {
        if (executor.pool() != null || thread instanceof ForkJoinWorkerThread) {
            return true;
        }
        return Stream.of(thrown.getStackTrace())
                .anyMatch(frame -> frame.getClassName().startsWith("java.util.concurrent.ThreadPerTaskExecutor"));
    }

    /**
     * Reports that the running code has done something that cannot be controlled.
     *
     * @param what the action, such as "opened a socket"
     * @return the error to throw to terminate the code
     */
    public Error refuse(String what, String remedy) {
        return refuse(what, remedy, false);
    }

    /**
     * Like {@link #refuse(String, String)}, for code that {@linkplain UncontrolledBehavior#exceedsLimit exceeds a
     * limit}.
     */
    Error refuseOverLimit(String what, String remedy) {
        return refuse(what, remedy, true);
    }

    private Error refuse(String what, String remedy, boolean exceedsLimit) {
        Endpoint culprit = owner != null ? owner : process.runtime.port.running();
        if (process.isAlive() && (culprit == null || culprit.node().up())) {
            UncontrolledBehavior behavior = UncontrolledBehavior.by(
                    culprit == null ? "the actor system" : culprit.name(), what + Frames.caller(), remedy,
                    exceedsLimit);
            if (process.onRefusal != null) {
                process.onRefusal.accept(behavior);
                return new Error(behavior.what());
            }
            process.runtime.port.uncontrolled(behavior);
        }
        return new ProcessEnded();
    }

    // ---- preemption ----

    /** Starts a section without preemption and race detection. Returns the action that ends it. */
    public Runnable withoutPreemption() {
        atomicSections++;
        return () -> atomicSections--;
    }

    /** Returns true within {@link #withoutPreemption}. */
    public boolean isInAtomicSection() {
        return atomicSections != 0;
    }

    /**
     * Returns true if this thread may be preempted now. An initializer is not preempted, because it may run in one
     * execution and not in the next. Neither is the background process, which stops the actors of a node that is down:
     * no step would resume it.
     */
    public boolean canRunBesideOthers() {
        return owner != null && carrier.initializer() == null && process.isAlive() && process.node() != null;
    }

    /** Returns false if another thread could get stuck on a lock that this thread, the caller, holds. */
    public boolean canBePreempted() {
        return isAtSafePoint() && !Unsimulated.call(() -> SafePoints.holdsInheritedLock(locked));
    }

    /** Like {@link #canBePreempted}, but ignores subclasses, because a busy loop that cannot pause never ends. */
    boolean isAtSafePoint() {
        return Unsimulated.call(() -> SafePoints.isReached(locked, atInnerPoint));
    }

    /** Returns true at a preemption point within a mock, a library or the JDK. */
    public boolean isAtInnerPoint() {
        return atInnerPoint;
    }

    public void atInnerPoint(boolean isInner) {
        atInnerPoint = isInner;
    }

    public LoopAccessLimit loopAccesses() {
        return loopAccesses;
    }

    public boolean isPreempted() {
        return state == State.PREEMPTED;
    }

    /** Returns the pending memory access at which this thread is preempted, or null. */
    public Access nextAccess() {
        return nextAccess;
    }

    public long preemptedAtStep() {
        return preemptedAtStep;
    }

    // ---- waiting ----

    /**
     * Suspends this thread, which must be the caller, until it is woken or times out. May return early if it
     * is {@link State#PARKED}.
     *
     * @param nanos the timeout in simulated time, or {@link #FOREVER}
     */
    void await(State why, long nanos) {
        ThreadRuntime runtime = process.runtime;
        if (process.node() == null) {
            boolean hasRunWork = runtime.runNextDeferred();
            if (!hasRunWork && why != State.SLEEPING) {
                throw refuse("blocked at a point where no other code can run", "start this work from an actor");
            }
            return;
        }
        requireAlive();
        boolean hasRunWork = runtime.runDeferred();
        if (hasRunWork && why == State.PARKED) {
            // That work may have unparked this thread. If not, the caller parks again, as after a spurious wake-up.
            return;
        }
        long leftNanos = spinning.isPausing() ? nanos : endTurn(why, Math.max(SHORTEST_WAIT_NANOS, nanos));
        if (leftNanos == 0 && !spinning.isPausing()) {
            return;
        }
        state = why;
        if (leftNanos < LONGEST_WAIT_NANOS) {
            armTimeout(leftNanos);
        }
        WaitNotes.noteWait(this);
        noteTask();
        Runnable endWait = WaitNotes.reportBacklog(this);
        suspend();
        endWait.run();
    }

    /** Returns the part of a wait that the thread has not overslept already; see {@link IdleTurns}. */
    private long endTurn(State why, long nanos) {
        World world = process.runtime.world;
        if (why == State.WAITING || blocker != null) {
            // Monitors and the JDK's locks and queues wait until a deadline, so their waits cannot return at once.
            idleTurns.recordClockRead();
        }
        // An existing test has a budget for all its delays, which only its scheduler may spend.
        boolean mayOversleep = world.simulated() && !world.deviations().areEnabled();
        boolean wasQuiet = timedOutAtStep == world.history().steps() && !world.hasStepCreatedWork();
        return idleTurns.endTurn(mayOversleep && wasQuiet, nanos);
    }

    /** Records for explanations that the step belongs to a task, and not to the actor that owns the task. */
    private void noteTask() {
        if (inTask) {
            process.runtime.port.log().notes().add(Note.Kind.TASK, Clause.NONE, "", Note.Site.NONE);
        }
    }

    /** Records a clock read, which may be part of a busy-wait loop. */
    public void readsClock() {
        process.recordVariation();
        spinning.countClockRead();
        idleTurns.recordClockRead();
    }

    /** Returns true if the thread is waiting without a timeout. */
    boolean waitsForever() {
        return timeout == null && (state == State.PARKED || state == State.WAITING || state == State.BLOCKED);
    }

    /** Lets a waiting thread resume as soon as the engine chooses it. */
    void wake() {
        assert state != State.NEW && state != State.ENDED : "only a live thread can be woken";
        if (timeout != null) {
            process.runtime.port.cancel(timeout);
            timeout = null;
        }
        if (state != State.BLOCKED) {
            membership.inherit();
        }
        state = State.READY;
        process.runtime.port.ready(new NamedTask.ThreadWakeUp(owner), this::resume);
    }

    /** Shortens the thread's remaining timeout to at most the given time. */
    void wakeWithin(long nanos) {
        Port port = process.runtime.port;
        if (timeout == null || timeout.deadlineNanos() <= port.nowNanos() + nanos) {
            return;
        }
        boolean wasArmed = port.cancel(timeout);
        if (wasArmed) {
            armTimeout(nanos);
        }
    }

    private void armTimeout(long nanos) {
        timeout = new WakeUp(owner, process.trueNanosAfter(nanos), termsOfWait(), this::timedOut);
        process.runtime.port.arm(timeout);
    }

    private WakeUp.Terms termsOfWait() {
        if (spinning.isPausing()) {
            return new WakeUp.Terms(WakeUp.Cause.BUSY_LOOP, 0);
        }
        if (idleTurns.isIdle()) {
            return new WakeUp.Terms(WakeUp.Cause.IDLE_LOOP, idleTurns.slackNanos());
        }
        if (state == State.SYNCING) {
            return new WakeUp.Terms(WakeUp.Cause.SYNC, 0);
        }
        return new WakeUp.Terms(state == State.SLEEPING ? WakeUp.Cause.SLEEP : WakeUp.Cause.TIMEOUT, 0);
    }

    private void timedOut() {
        if (timeout == null) {
            // The thread's container was killed, which leaves its timers pending.
            return;
        }
        World world = process.runtime.world;
        timedOutAtStep = world.history().steps();
        idleTurns.recordTimeout(timeout.isIdleTurn() ? world.nowNanos() - timeout.deadlineNanos() : 0);
        timeout = null;
        resume();
    }

    /** Suspends this thread, which must be the caller, and lets the engine choose what runs next. */
    public void yieldTurn() {
        if (process.node() != null) {
            requireAlive();
            process.runtime.runDeferred();
            wake();
            suspend();
        }
    }

    /**
     * Briefly suspends this thread, which must be the caller.
     *
     * @param access the memory access that the thread is about to make, or null for any other operation
     */
    public void preempt(String location, Access access) {
        ThreadRuntime runtime = process.runtime;
        nextAccess = access;
        preemptedAtStep = runtime.world.history().steps();
        try {
            runtime.runDeferred();
            suspendAsPreempted(location);
        } finally {
            nextAccess = null;
        }
    }

    private void suspendAsPreempted(String location) {
        state = State.PREEMPTED;
        process.runtime.preempted++;
        process.runtime.world.preemptions().suspend(owner, location, this::resume);
        try {
            suspend();
        } finally {
            process.runtime.preempted--;
        }
    }

    private void suspend() {
        assert thread == Thread.currentThread() : "a thread can suspend only itself";
        ThreadRuntime runtime = process.runtime;
        ClientRequest request = runtime.port.calls().request();
        // Leave the simulation first, so that the JDK's own locking below is not intercepted.
        carrier.leave();
        try {
            handled = runtime.port.handled();
            suspensions++;
            suspendedNanos = runtime.port.nowNanos();
            spinning.endRunning();
            interrupted = Thread.interrupted();
            runtime.locks.suspended(this);
            runtime.suspended.add(this);
            replaced = pool != null && state != State.PREEMPTED && pool.kind().style().compensates()
                    && Frames.isManaged();
            if (replaced) {
                pool.release();
            }
            runtime.deadlocks.check(this);
            WorkerThread.asOwnerOfStack(() -> runtime.world.threads().suspend(real));
        } finally {
            carrier.enter(runtime, this);
        }
        if (replaced) {
            pool.reclaim();
        }
        real.restoreInterrupt();
        requireAlive();
        returnTo(request);
    }

    /**
     * Restores the request that this thread worked for before it waited. Another request may have woken it by releasing
     * a lock or a pooled connection. An idle thread, however, works for the request that has woken it.
     */
    private void returnTo(ClientRequest request) {
        CallLog calls = process.runtime.port.calls();
        if (!request.isOpen() || request == calls.request()) {
            return;
        }
        if (!isApplicationThread() || process.frames().waitsWithinWork()) {
            calls.workFor(request);
        }
    }

    /** Hands the current step to this thread, unless it still needs a lock. */
    void resume() {
        ThreadRuntime runtime = process.runtime;
        if (process.isKilled()) {
            // Unlike a node crash, killing a container leaves its timers and tasks pending.
            return;
        }
        if (lock != null && runtime.locks.holder(lock) != null) {
            state = State.BLOCKED;
            runtime.deadlocks.check(this);
            return;
        }
        if (handled != null) {
            runtime.port.continues(owner, handled);
        }
        leaveSuspension();
        beginRunning();
        runtime.world.threads().resume(real);
    }

    /**
     * Resumes a suspended thread of a node that is down, so that its stack unwinds. Returns when its code has finished.
     */
    void abandon() {
        leaveSuspension();
        Unsimulated.run(() -> WorkerThread.asOwnerOfStack(() -> process.runtime.world.threads().visit(real)));
    }

    private void leaveSuspension() {
        process.runtime.suspended.remove(this);
        process.runtime.locks.resumed(this);
        process.runtime.port.log().notes().complete(this, null);
        state = State.RUNNING;
        timeout = null;
    }

    private void beginRunning() {
        loopAccesses.reset();
        if (process.node() != null && !process.isContainer()) {
            process.runtime.beginRunning(process);
        }
        spinning.beginRunning();
    }

    private void requireAlive() {
        if (!process.isAlive()) {
            throw new ProcessEnded();
        }
    }
}
