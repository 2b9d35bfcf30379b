package dev.heddle.jvm.memory;

import dev.heddle.harness.schedule.event.Depth;
import dev.heddle.harness.support.text.ObjectText;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.Preemptions;
import dev.heddle.harness.world.Preemptions.Sharing;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.thread.Granularity;
import dev.heddle.harness.world.thread.Site;
import dev.heddle.jvm.race.Access;
import dev.heddle.jvm.race.AccessNotes;
import dev.heddle.jvm.race.CallEffect;
import dev.heddle.jvm.race.ConcurrentObjects;
import dev.heddle.jvm.race.NearMisses;
import dev.heddle.jvm.race.RaceReports;
import dev.heddle.jvm.race.UnsafeObjects;
import dev.heddle.jvm.rewriting.Handlers;
import dev.heddle.jvm.rewriting.JdkPoints;
import dev.heddle.jvm.rewriting.JdkRewriter;
import dev.heddle.jvm.stack.Frames;
import dev.heddle.jvm.thread.AbstractProcess;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.ThreadRuntime;
import dev.heddle.jvm.thread.Unsimulated;
import dev.heddle.jvm.thread.WorkerPool;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The memory operations of one simulation. At each of them, the running thread may be preempted, a data race may be
 * found, and a note may be taken for explanations.
 */
public final class SharedAccesses implements ThreadRuntime.Listener {
    /** The placeholder for a mock's variable name, and for the location of calls from outside the application. */
    private static final String MOCK = "mock";
    /** A constant, so that it is linked before the first preemption point in the JDK. */
    private static final Supplier<Boolean> IS_CALLED_BY_APPLICATION = JdkPoints::isCalledByApplication;

    private final AccessWatch watch = new AccessWatch();
    private final UnsafeObjects unsafe = new UnsafeObjects(Unsimulated::call);
    private final NearMisses nearMisses;
    private final AccessNotes notes;
    private final LibraryNotes libraryNotes;
    private final RaceDetector detector;
    private final ConcurrentObjects threadSafe = new ConcurrentObjects(Unsimulated::call);
    private final ThreadRuntime runtime;
    private final World world;
    private final Port port;
    private final Preemptions preemptions;
    private boolean concurrent;
    private boolean enabled;
    private boolean hasJdkPoints;

    public SharedAccesses(ThreadRuntime runtime, RaceReports races) {
        this.runtime = runtime;
        world = runtime.world();
        port = world.port();
        preemptions = world.preemptions();
        preemptions.findMethodsBy(location -> Unsimulated.call(() -> Frames.methodAt(Depth.source(location))));
        nearMisses = new NearMisses(preemptions.sharedVariables());
        notes = new AccessNotes(port.log().notes(), world.history()::steps,
                value -> Carrier.withoutEffect(() -> ObjectText.of(value)),
                field -> Unsimulated.call(() -> Frames.callerOfAccessor(field)));
        libraryNotes = new LibraryNotes(runtime, notes);
        detector = new RaceDetector(runtime, unsafe, races);
        port.log().notes().onBranch(this::noteBranch);
    }

    /** Clears the state of the previous execution. */
    public void reset() {
        nearMisses.clear();
        notes.clear();
        libraryNotes.clear();
        detector.reset();
        unsafe.forgetOrigins();
        concurrent = false;
        update();
    }

    /** Releases the application objects that only this package still references. */
    public void forgetObjects() {
        nearMisses.clear();
        preemptions.forgetObjects();
        Unsimulated.run(notes::clear);
        libraryNotes.clear();
    }

    /** Returns true if any access has been noted for explanations. */
    public boolean hasNotes() {
        return notes.hasAny();
    }

    /** Returns the name by which the application refers to an object at a source location, if it is known. */
    public Optional<String> nameOf(Object object, String location) {
        return notes.nameOf(object, location);
    }

    @Override
    public void becomesConcurrent() {
        concurrent = true;
        update();
    }

    @Override
    public void beginsRunning() {
        update();
    }

    /** Enables the checks while a preemption is possible or in progress, and disables them otherwise. */
    private void update() {
        enabled = concurrent && (preemptions.arePossible() || runtime.isPreempted());
        boolean isExplained = port.log().notes().areWanted() || port.backlogs().areWanted();
        watch.request(enabled || isExplained);
        if (!hasJdkPoints && preemptions.depth() == Depth.JDK) {
            // The first check links lambdas, which must not happen in the middle of an update to the JDK's own maps.
            Unsimulated.call(IS_CALLED_BY_APPLICATION);
            Unsimulated.run(JdkRewriter::addPreemptionPoints);
            hasJdkPoints = true;
        }
        watch.requestInside(enabled && preemptions.depth() != Depth.APPLICATION);
    }

    /**
     * Called before a field access.
     *
     * @param object null for a static field
     * @param flags the sum of {@link Handlers#WRITES} and {@link Handlers#VOLATILE}, as applicable
     */
    public void field(SimulatedThread thread, Object object, String name, int flags, String location) {
        boolean writes = (flags & Handlers.WRITES) != 0;
        if ((flags & Handlers.VOLATILE) == 0) {
            access(thread, new Access.OfField(object, name, writes), name, writes, location);
            return;
        }
        safeAccess(thread, object, name, writes, location);
        if (isNoted(thread)) {
            Access field = new Access.OfField(object, name, writes);
            Unsimulated.run(() -> notes.access(field, name, writes, location));
        }
    }

    /** Called before an array element access. */
    public void element(SimulatedThread thread, Object array, int index, boolean writes, String location) {
        access(thread, new Access.OfElement(array, index, writes), array.getClass().getName(), writes, location);
    }

    /** Counts an array access in a loop. Returns false if it is not a preemption point. */
    public boolean admitsLoopAccess(SimulatedThread thread) {
        return canInterleave(thread) && thread.loopAccesses().tryCount();
    }

    /**
     * Called before a method call on a collection or another object that may be mutable.
     *
     * @param key the first argument if it is an object, or else null
     * @param owner the class named in the call instruction
     */
    public void use(SimulatedThread thread, Object receiver, Object key, String owner, String method, String location) {
        Object target = unsafe.behind(receiver);
        if (target != null) {
            access(thread, new Access.OfCall(target, receiver, method, key), target.getClass().getName(),
                    CallEffect.mayChange(method), location);
            return;
        }
        if (ConcurrentObjects.contains(receiver)) {
            safeOperation(thread, receiver, owner, !Handlers.onlyReads(method), location);
            noteCall(thread, receiver, method, key, location);
        } else {
            safeAccess(thread, receiver, owner, CallEffect.mayChange(method), location);
        }
        noteOperation(thread, location);
    }

    /** Called before the application operates on a lock, a thread, an atomic variable or another thread-safe object. */
    public void synchronize(SimulatedThread thread, Object object, String variable, boolean writes, String location) {
        safeOperation(thread, object, variable, writes, location);
        if (isNoted(thread)) {
            notes.operation(location);
            Unsimulated.run(() -> notes.atomic(object, writes, location));
        }
    }

    /** Called when a thread reaches a preemption point of a library or the JDK. */
    public void inside(SimulatedThread thread, Object object, String variable, boolean writes, String location) {
        if (!watch.isRequestedInside() || !isWatched(thread) || thread.spinning().sampler().skips(location)) {
            return;
        }
        Depth needed = Depth.of(location);
        if (!preemptions.depth().includes(needed)) {
            return;
        }
        // Each frame between here and the stack walk adds to its cost.
        if (needed == Depth.JDK && !Carrier.current().outside(IS_CALLED_BY_APPLICATION)) {
            return;
        }
        synchronizeInside(thread, object, variable, writes, location);
    }

    /** Called before a mock handles a call. Every call counts as a write, because mocks record their calls. */
    public void callMock(SimulatedThread thread, Object handler) {
        if (isWatched(thread, MOCK)) {
            String location = thread.process().frames().callerOfMock().orElse(MOCK);
            synchronizeInside(thread, handler, MOCK, true, location);
        }
    }

    /** Reports that a thread uses an object that belongs to another thread. */
    public void reportForeignUse(SimulatedThread thread, String subject, String action) {
        Unsimulated.run(() -> detector.reportForeignUse(thread, subject, action));
    }

    /**
     * Called before a thread accesses a field or an element, which is tracked as part of a {@linkplain NearMisses
     * variable}.
     */
    private void access(SimulatedThread thread, Access access, String variable, boolean writes, String location) {
        if (isWatched(thread, location)) {
            if (runtime.isPreempted()) {
                detector.lookForWitness(thread, access, location);
            }
            reach(thread, recorded(thread, new Site(location, variable, writes, Granularity.MEMORY), access.target()),
                    access);
        }
        if (isNoted(thread)) {
            Unsimulated.run(() -> notes.access(access, variable, writes, location));
        }
    }

    /** Called before an operation on a variable that cannot have a data race, such as a volatile field. */
    private void safeAccess(SimulatedThread thread, Object object, String variable, boolean writes, String location) {
        if (isWatched(thread, location)) {
            Granularity granularity = thread.isAtInnerPoint() ? Granularity.LIBRARIES : Granularity.SYNCHRONIZATION;
            reach(thread, recorded(thread, new Site(location, variable, writes, granularity), object), null);
        }
    }

    /** Called before an operation on an object that is meant to be shared, such as a lock. */
    private void safeOperation(SimulatedThread thread, Object object, String variable, boolean writes,
            String location) {
        if (!isWatched(thread, location)) {
            return;
        }
        Object target = object;
        String name = variable;
        if (!variable.equals(Handlers.MONITOR) && ConcurrentObjects.contains(object)) {
            target = threadSafe.behind(object);
            name = target.getClass().getName();
        }
        preemptions.sharedVariables().add(name);
        safeAccess(thread, target, name, writes, location);
    }

    /** Like {@link #safeOperation}, for code that is not the application's. */
    private void synchronizeInside(SimulatedThread thread, Object object, String variable, boolean writes,
            String location) {
        thread.atInnerPoint(true);
        try {
            safeOperation(thread, object, variable, writes, location);
        } finally {
            thread.atInnerPoint(false);
        }
    }

    /** Records a call to a thread-safe collection, a field handle or a thread-local variable for explanations. */
    public void noteCall(SimulatedThread thread, Object receiver, String method, Object key, String location) {
        if (isNoted(thread) && !(receiver instanceof Iterator)) {
            Unsimulated.run(() -> notes.threadSafeCall(receiver, method, key, location));
        }
    }

    /**
     * Called after a thread has created an object. Creation counts as a write, so the first use by another thread is
     * detected as a conflict.
     */
    public void created(SimulatedThread thread, Object object, String location) {
        Object target = unsafe.behind(object);
        if (target != null) {
            Unsimulated.run(() -> unsafe.created(target, location));
            if (preemptions.arePossible() && thread.canRunBesideOthers()) {
                nearMisses.record(target.getClass().getName(), target, user(thread), true, location);
            }
        }
    }

    /** Called before any other operation at which a thread can be preempted. */
    public void operation(SimulatedThread thread, boolean shared, String location) {
        if (isWatched(thread, location)) {
            Site site = new Site(location, "", false, Granularity.SYNCHRONIZATION);
            reach(thread, new Preemptions.Reached(thread.owner(), site, null,
                    shared ? Sharing.SHARED : Sharing.NONE), null);
        }
        noteOperation(thread, location);
    }

    /** Records a source location for explanations. */
    private void noteOperation(SimulatedThread thread, String location) {
        if (isNoted(thread)) {
            notes.operation(location);
        }
    }

    private boolean isNoted(SimulatedThread thread) {
        return port.log().notes().areWanted() && thread.canRunBesideOthers() && notes.admits();
    }

    private void noteBranch(boolean[] flags, int probe) {
        boolean runsApplication = world.cluster().ranApplication() || port.handled() instanceof WorkerPool.Submitted;
        if (runsApplication && isNoted(SimulatedThread.current())) {
            AbstractProcess process = SimulatedThread.current().process();
            Unsimulated.run(() -> notes.branch(flags, probe, () -> Frames.locationOfBranch(process::isApplication)));
        }
    }

    /**
     * Returns the actor, thread or task that makes an access. A task has the name of the actor that submitted it, but
     * counts separately because it runs independently of that actor.
     */
    private Object user(SimulatedThread thread) {
        return port.handled() instanceof WorkerPool.Submitted task ? task : thread.owner();
    }

    private Preemptions.Reached recorded(SimulatedThread thread, Site site, Object target) {
        Sharing sharing = nearMisses.record(site.variable(), target, user(thread), site.writes(), site.location());
        return new Preemptions.Reached(thread.owner(), site, target, sharing);
    }

    private void reach(SimulatedThread thread, Preemptions.Reached operation, Access access) {
        boolean isNotedInside = thread.isAtInnerPoint() && port.log().notes().areWanted()
                && Depth.of(operation.site().location()) == Depth.LIBRARIES;
        if (isNotedInside) {
            Unsimulated.run(() -> libraryNotes.reach(thread, operation.target(), operation.site()));
        }
        boolean isPreempted = preemptions.reach(operation, thread::canBePreempted);
        if (isPreempted) {
            if (isNotedInside) {
                Unsimulated.run(() -> libraryNotes.preempt(thread));
            }
            thread.preempt(operation.site().location(), access);
        }
        if (isNotedInside && runtime.isPreempted()) {
            Unsimulated.run(() -> libraryNotes.perform(thread, operation.target(), operation.site()));
        }
    }

    private boolean isWatched(SimulatedThread thread) {
        return enabled && canInterleave(thread);
    }

    private boolean isWatched(SimulatedThread thread, String location) {
        return isWatched(thread) && thread.spinning().sampler().admits(location);
    }

    /** Returns true if a schedule could preempt a thread now, even if the current schedule does not. */
    private boolean canInterleave(SimulatedThread thread) {
        return concurrent && !thread.isInAtomicSection() && thread.canRunBesideOthers();
    }
}
