package dev.heddle.jvm;

import dev.heddle.harness.disk.ProcessEnded;
import dev.heddle.harness.invariant.CauseChain;
import dev.heddle.harness.log.Clause;
import dev.heddle.harness.log.Note;
import dev.heddle.harness.log.StepNotes;
import dev.heddle.harness.schedule.StableText;
import dev.heddle.harness.thread.ExecutionThreads;
import dev.heddle.jvm.race.Access;
import dev.heddle.jvm.race.CallEffect;
import dev.heddle.jvm.race.ConcurrentObjects;
import dev.heddle.jvm.race.LockedStateException;
import dev.heddle.jvm.rewriting.Handlers;
import dev.heddle.jvm.rewriting.Memory;
import dev.heddle.jvm.rewriting.Variable;
import dev.heddle.jvm.spin.Tracing;
import java.lang.invoke.CallSite;
import java.lang.invoke.ConstantCallSite;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Collection;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;

/** The methods that rewritten code invokes at bytecode instructions other than method calls. */
public final class Instructions {
    /** The loaders of classes whose shared initializers failed. */
    private static final Set<ClassLoader> BROKEN_LOADERS = Collections.synchronizedSet(
            Collections.newSetFromMap(new WeakHashMap<>()));

    /** The variable of a mock, and the location of a call to it that has no line in the application. */
    private static final String MOCK = "mock";
    /** The number of array accesses in loops after which a step counts as a computation, which must stay fast. */
    private static final int MAX_LOOP_ACCESSES = 256;

    /** Like {@link SharedAccesses#watching}, for the simulations that are also preempted outside the application. */
    static int watchingInside;
    /** A thread whose step has reached {@link #MAX_LOOP_ACCESSES}, or null. It only saves that thread a lookup. */
    private static Thread computing;

    private Instructions() {}

    /** Returns true if the calling thread runs or observes a simulation. */
    public static boolean isSimulated() {
        return Carrier.current() != null;
    }

    /** Called before a {@code synchronized} block. */
    public static void enterMonitor(Object lock) {
        Carrier carrier = Carrier.current();
        if (carrier == null || lock == null) {
            return;
        }
        SimulatedThread thread = carrier.running;
        if (thread != null) {
            if (lock instanceof Collection) {
                // The caller of a synchronized collection sees only a List or a Set, so the call site is not marked as
                // a poll.
                thread.spinning.spend(Spinning.POLL_NANOS);
            }
            thread.process.jvm.locks.enter(thread, lock);
            IdentityHashes.beforeLocking(lock);
        } else if (carrier.jvm.locks.holder(lock) != null) {
            throw new LockedStateException(carrier.jvm.locks.holder(lock).owner());
        }
    }

    /**
     * Returns the object that is locked in place of another. All processes share classes and enum constants, so
     * each process has substitute locks for them.
     */
    public static Object lockOf(Object object) {
        Carrier carrier = object instanceof Class || object instanceof Enum ? Carrier.current() : null;
        if (carrier == null) {
            return object;
        }
        Class<?> type = object instanceof Class<?> own ? own : object.getClass();
        return type.getModule().isNamed() ? object : carrier.jvm.staticsOf(type, carrier.process()).lockOf(object);
    }

    /** Returns the object that becomes an enum constant; see {@code EnumConstants}. */
    public static Object enumConstant(Class<?> type, int index) {
        return ClassStatics.of(type).constants.get(index);
    }

    /** Does the work of the {@link Enum} constructor. */
    public static void nameConstant(Object constant, String name, int ordinal) {
        Memory.UNSAFE.putReference(constant, Memory.offset(Enum.class, "name"), name);
        Memory.UNSAFE.putInt(constant, Memory.offset(Enum.class, "ordinal"), ordinal);
    }

    /** Returns the running process's cell for a static field; see {@link Variable}. */
    public static Object staticCell(Class<?> type, int index) {
        return ClassStatics.of(type).use()[index];
    }

    /** Returns the running process's cell for an enum constant's field. */
    public static Object constantCell(Enum<?> constant, int index) {
        return ClassStatics.of(constant.getDeclaringClass()).cell(constant, index);
    }

    /**
     * Returns the running process's cell for an interface field.
     *
     * @param type the interface that declares the field, or a type that inherits it
     */
    public static Object interfaceCell(Class<?> type, String name) throws NoSuchFieldException {
        return ReflectiveAccess.cell(type.getField(name), null);
    }

    /** Links an access to a field that may be a variable, in a class defined by an application's custom loader. */
    public static CallSite linkField(MethodHandles.Lookup caller, String name, MethodType type, MethodHandle access)
            throws ReflectiveOperationException {
        return new ConstantCallSite(ReflectiveAccess.divert(access).asType(type));
    }

    /** Called before any use of a class that may have per-process static fields. */
    public static void useStatics(Class<?> type) {
        ClassStatics.of(type).use();
    }

    /**
     * Called before the initializer of a class that all processes share. The initializer runs in only one execution, so
     * it runs as an observer, which cannot change that execution.
     */
    public static void beginInitializer() {
        Carrier carrier = Carrier.current();
        if (carrier != null && carrier.initializers++ == 0) {
            carrier.beforeInitializers = carrier.running;
            carrier.running = null;
        }
    }

    /** Called after the initializer of a class that all processes share. */
    public static void endInitializer() {
        Carrier carrier = Carrier.current();
        if (carrier != null && --carrier.initializers == 0) {
            carrier.running = carrier.beforeInitializers;
        }
    }

    /** Called if the initializer of a class that all processes share has thrown. The class stays unusable. */
    public static void failInitializer(Class<?> type) {
        SimulatedJvm.outside(() -> BROKEN_LOADERS.add(type.getClassLoader()));
        endInitializer();
    }

    /** Returns true if a class of this loader is permanently unusable because its initializer failed. */
    public static boolean hasBrokenClass(ClassLoader loader) {
        return BROKEN_LOADERS.contains(loader);
    }

    /** Called before a {@code catch} or {@code finally} block, which must not run if its node has crashed. */
    public static void caught(Throwable thrown) {
        if (thrown instanceof ProcessEnded crash) {
            throw crash;
        }
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null && thread.process.onCatch != null) {
            thread.process.onCatch.accept(thrown);
        }
        if (thread != null && StepNotes.current() != null
                && Frames.site(thread.process::isApplication).callee().equals("caught")) {
            StepNotes.note(Note.Kind.ACTION, () -> Clause.of("encounters %s", SimulatedJvm.withoutEffect(
                    () -> StableText.of(thrown) + CauseChain.causes(thrown, StableText::of))));
        }
    }

    /** Called before each loop iteration after the first. Terminates the code of an aborted execution. */
    public static void repeat() {
        if (ExecutionThreads.anyIsAborting()) {
            endIfAborted();
        }
        Spinning spinning = Tracing.isRequested() ? Spinning.current() : null;
        if (spinning != null) {
            spinning.repeat();
        }
    }

    private static void endIfAborted() {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null && thread.process.jvm.world.threads().isAborted()) {
            throw new ProcessEnded();
        }
    }

    /** Called before an operation that a loop may use to wait for another thread. */
    public static void poll(int location) {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null) {
            thread.spinning.pass(location);
            thread.spinning.spend(Spinning.POLL_NANOS);
        }
    }

    /** Called at a source location that shows whether a busy-wait loop has made progress. */
    public static void pass(int location) {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null) {
            thread.spinning.pass(location);
        }
    }

    /** Called before a loop that keeps no state in local variables. */
    public static void enterLoop() {
        Spinning spinning = Tracing.isRequested() ? Spinning.current() : null;
        if (spinning != null) {
            spinning.enterLoop();
        }
    }

    /** Called between the iterations of a loop that keeps no state in local variables. */
    public static void iterate() {
        Spinning spinning = Spinning.current();
        if (spinning != null) {
            spinning.iterate();
        }
    }

    /** Called before code that may change the heap. */
    public static void change() {
        attempted(true);
    }

    /** Called after an operation such as a compare-and-set, which only polls unless it succeeds. */
    public static void attempted(boolean succeeded) {
        Spinning spinning = Tracing.isRequested() ? Spinning.current() : null;
        if (spinning != null) {
            spinning.attempted(succeeded);
        }
    }

    /** Called at the start of a {@code catch} block. */
    public static void recover() {
        Spinning.countException();
    }

    /** Called before the application reads the monotonic clock. */
    public static void tick() {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null) {
            thread.process.tick();
        }
    }

    /**
     * Called before an operation whose object is unknown, such as a send.
     *
     * @param location the source file and line
     */
    public static void operation(boolean shared, String location) {
        if (SharedAccesses.watching != 0) {
            watchedOperation(shared, location);
        }
    }

    private static void watchedOperation(boolean shared, String location) {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null) {
            thread.process.jvm.accesses.operation(thread, shared, location);
        }
    }

    /** Called before an operation on a lock, a thread, an atomic variable or another thread-safe object. */
    public static void synchronize(Object object, String variable, boolean writes, String location) {
        SimulatedThread thread = SharedAccesses.watching == 0 ? null : SimulatedThread.current();
        if (thread != null) {
            thread.process.jvm.accesses.synchronize(thread, object, variable, writes, location);
            thread.process.jvm.accesses.noteOperation(thread, location);
        }
    }

    /** Like {@link #synchronize}, within a library or the JDK. Also called before a volatile access. */
    public static void synchronizeInside(Object object, String variable, boolean writes, String location) {
        if (watchingInside != 0) {
            SharedAccesses.inside(object, variable, writes, location);
        }
    }

    /** Called before a library calls a collection that may be thread-safe. */
    public static void useInLibrary(Object collection, String variable, boolean writes, String location) {
        if (watchingInside != 0 && ConcurrentObjects.contains(collection)) {
            SharedAccesses.inside(collection, variable, writes, location);
        }
    }

    /** Called before a mock handles a call. Each call changes the mock, which records it. */
    public static void callMock(Object handler) {
        Spinning.countMockCall();
        SimulatedThread thread = SharedAccesses.watching == 0 ? null : SimulatedThread.current();
        if (thread != null && thread.process.jvm.accesses.isWatched(thread, MOCK)) {
            String location = Frames.callerOfMock(thread.process::isApplication).orElse(MOCK);
            thread.process.jvm.accesses.synchronizeInside(thread, handler, MOCK, true, location);
        }
    }

    /**
     * Called before a field access.
     *
     * @param object null for a static field
     * @param flags the sum of {@link Handlers#WRITES} and {@link Handlers#VOLATILE}, as applicable
     */
    public static void access(Object object, String name, int flags, String location) {
        if (SharedAccesses.watching != 0) {
            watchedAccess(object, name, flags, location);
        }
    }

    private static void watchedAccess(Object object, String name, int flags, String location) {
        SimulatedThread thread = SimulatedThread.current();
        boolean writes = (flags & Handlers.WRITES) != 0;
        if (thread != null && (flags & Handlers.VOLATILE) != 0) {
            thread.process.jvm.accesses.safeAccess(thread, object, name, writes, location);
            thread.process.jvm.accesses.noteVolatile(thread, object, name, writes, location);
        } else if (thread != null) {
            thread.process.jvm.accesses.access(thread, new Access.OfField(object, name, writes), name, writes,
                    location);
        }
    }

    /**
     * Called when a file may have become empty. Another thread can see the empty file, even if the application writes
     * it with one call such as {@code Files.write}.
     */
    public static void openedForWriting() {
        SimulatedThread thread = SharedAccesses.watching == 0 ? null : SimulatedThread.current();
        Note.Site site = thread == null ? Note.Site.NONE : Frames.site(thread.process::isApplication);
        if (site.callee().matches("(write|copy).*|newOutputStream|newBufferedWriter")) {
            operation(true, site.location().replace(' ', '_'));
        }
    }

    /** Called before an array element access. */
    public static void element(Object array, int index, boolean writes, String location) {
        SimulatedThread thread = SharedAccesses.watching == 0 || array == null ? null : SimulatedThread.current();
        if (thread != null) {
            thread.process.jvm.accesses.access(
                    thread, new Access.OfElement(array, index, writes), array.getClass().getName(), writes, location);
        }
    }

    /** Called before an array element access in a loop. */
    public static void elementInLoop(Object array, int index, boolean writes, String location) {
        if (SharedAccesses.watching != 0 && computing != Thread.currentThread() && admitsLoopAccess()) {
            element(array, index, writes, location);
        }
    }

    /** Called whenever a real thread begins a step, or changes the simulated thread that it runs. */
    static void endComputation() {
        if (computing != null) {
            computing = null;
        }
    }

    private static boolean admitsLoopAccess() {
        SimulatedThread thread = SimulatedThread.current();
        if (thread == null || !thread.process.jvm.accesses.canInterleave(thread)) {
            return false;
        } else if (thread.loopAccesses == MAX_LOOP_ACCESSES) {
            if (computing == null) {
                computing = Thread.currentThread();
            }
            return false;
        }
        thread.loopAccesses++;
        return true;
    }

    /**
     * Called before a method call on a collection or another object that may be mutable.
     *
     * @param key the first argument if it is an object, or else null
     * @param owner the class that the call names
     */
    public static void use(Object receiver, Object key, String owner, String method, String location) {
        if (SharedAccesses.watching != 0) {
            watchedUse(receiver, key, owner, method, location);
        }
    }

    private static void watchedUse(Object receiver, Object key, String owner, String method, String location) {
        SimulatedThread thread = SimulatedThread.current();
        if (thread == null) {
            return;
        }
        SharedAccesses accesses = thread.process.jvm.accesses;
        Object target = accesses.unsafe.behind(receiver);
        if (target != null) {
            accesses.access(thread, new Access.OfCall(target, receiver, method, key), target.getClass().getName(),
                    CallEffect.mayChange(method), location);
        } else {
            if (ConcurrentObjects.contains(receiver)) {
                accesses.synchronize(thread, receiver, owner, !Handlers.onlyReads(method), location);
            } else {
                accesses.safeAccess(thread, receiver, owner, CallEffect.mayChange(method), location);
            }
            accesses.noteOperation(thread, location);
            accesses.noteConcurrentCall(thread, receiver, method, key, location);
        }
    }

    /** Called after the application has created an object that may not be thread-safe. */
    public static void created(Object object, String location) {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null) {
            thread.process.jvm.accesses.created(thread, object, location);
        }
    }
}
