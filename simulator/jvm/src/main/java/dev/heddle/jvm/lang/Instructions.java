package dev.heddle.jvm.lang;

import dev.heddle.harness.invariant.CauseChain;
import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.support.text.StableText;
import dev.heddle.harness.world.disk.ProcessEnded;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import dev.heddle.harness.world.thread.ExecutionThreads;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.race.LockedStateException;
import dev.heddle.jvm.rewriting.Memory;
import dev.heddle.jvm.rewriting.Variable;
import dev.heddle.jvm.spin.Tracing;
import dev.heddle.jvm.statics.ClassStatics;
import dev.heddle.jvm.statics.IdentityHashes;
import dev.heddle.jvm.statics.StaticState;
import dev.heddle.jvm.thread.AbstractProcess;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.Spinning;
import dev.heddle.jvm.thread.ThreadView;
import dev.heddle.jvm.thread.ThreadWaits;
import dev.heddle.jvm.thread.Unsimulated;
import java.lang.invoke.CallSite;
import java.lang.invoke.ConstantCallSite;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Collection;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;

/**
 * The methods that rewritten code invokes at bytecode instructions other than method calls. The most frequent ones only
 * test a flag, so that the quick compiler inlines them.
 */
public final class Instructions {
    /** The loaders of classes whose shared initializers failed. */
    private static final Set<ClassLoader> BROKEN_LOADERS = Collections.synchronizedSet(
            Collections.newSetFromMap(new WeakHashMap<>()));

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
        SimulatedThread thread = carrier.running();
        if (thread != null) {
            if (lock instanceof Collection) {
                // The caller of a synchronized collection sees only a List or a Set, so the call site is not marked as
                // a poll.
                thread.spinning().spend(Spinning.POLL_NANOS);
            }
            ThreadWaits.enterMonitor(thread, lock);
            IdentityHashes.beforeLocking(lock);
        } else {
            requireFree(carrier, lock);
        }
    }

    /** Like {@link #enterMonitor}, for the lock of one of the JDK's streams. It uses up no identity hash. */
    public static void enterStream(Object lock) {
        Carrier carrier = Carrier.current();
        if (carrier == null || lock == null) {
            return;
        }
        if (carrier.running() != null) {
            ThreadWaits.enterMonitor(carrier.running(), lock);
        } else {
            requireFree(carrier, lock);
        }
    }

    private static void requireFree(Carrier observer, Object lock) {
        SimulatedThread holder = observer.runtime().holderOf(lock);
        if (holder != null) {
            throw new LockedStateException(holder.owner());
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
        return type.getModule().isNamed() ? object : StaticState.holding(type, carrier.process()).lockOf(object);
    }

    /** Returns the object that becomes an enum constant; see {@code EnumConstants}. */
    public static Object enumConstant(Class<?> type, int index) {
        return ClassStatics.of(type).constants().get(index);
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

    /** Called before one of the JDK's tables hashes a key. Returns the object to hash; see {@link ClassKeys}. */
    public static Object hashedFor(Object key, Object table) {
        return key instanceof Class<?> type ? ClassKeys.hashedFor(type, table) : key;
    }

    /** Replaces the JDK's test for a thread of a fork-join pool. */
    public static boolean hasWorkQueue(Object thread) {
        return ThreadView.hasWorkQueue(thread);
    }

    /** Called before any use of a class that may have per-process static fields. */
    public static void useStatics(Class<?> type) {
        ClassStatics.of(type).use();
    }

    /** Called before the initializer of a class that all processes share. */
    public static void beginInitializer() {
        Carrier carrier = Carrier.current();
        if (carrier != null) {
            carrier.beginSharedInitializer();
        }
    }

    /** Called after the initializer of a class that all processes share. */
    public static void endInitializer() {
        Carrier carrier = Carrier.current();
        if (carrier != null) {
            carrier.endSharedInitializer();
        }
    }

    /** Called if the initializer of a class that all processes share has thrown. The class stays unusable. */
    public static void failInitializer(Class<?> type) {
        Unsimulated.call(() -> BROKEN_LOADERS.add(type.getClassLoader()));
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
        requireAlive(thrown);
        SimulatedThread thread = SimulatedThread.current();
        if (thread == null) {
            return;
        }
        SimulatedProcess.of(thread).recordCatch(thrown);
        // The handlers of libraries and of the JDK call this method too, but only the application's are noted.
        if (StepNotes.current() != null && thread.process().frames().site().callee().equals("caught")) {
            noteCaught(thrown, thread.process(), StepNotes.current());
        }
    }

    /** Called before a handler whose exception may result from a crash, such as a failed unlock after a wait. */
    public static void requireAlive(Throwable thrown) {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null && !thread.process().isAlive()) {
            throw new ProcessEnded();
        }
    }

    /** Called before an application's {@code catch} block for a specific type of exception. */
    public static void handled(Throwable thrown) {
        StepNotes notes = StepNotes.current();
        SimulatedThread thread = notes == null ? null : SimulatedThread.current();
        if (thread != null) {
            Clause origin = thread.process().frames().siteOf(thrown)
                    .map(site -> Clause.of(", thrown at %s", site.location())).orElse(Clause.NONE);
            Note note = new Note(Note.Kind.SETBACK,
                    Clause.of(Clause.Type.EXCEPTION, "catches %s%s%s", describe(thrown), origin,
                            failedCleanup(thrown, thread.process())),
                    "", thread.process().frames().site());
            notes.addException(thrown, true, () -> note);
        }
    }

    /** Describes an exception of {@code close} that another one has suppressed. It often means a leak. */
    private static Clause failedCleanup(Throwable thrown, AbstractProcess process) {
        return Carrier.withoutEffect(() -> {
            Throwable[] suppressed = thrown.getSuppressed();
            if (suppressed.length == 0) {
                return Clause.NONE;
            }
            Clause place = process.frames().inLibrary(suppressed[0].getStackTrace())
                    .map(methods -> Clause.of(" in %s", methods)).orElse(Clause.NONE);
            return Clause.of(" (it suppresses %s%s)", Excerpt.ofValue(StableText.of(suppressed[0])), place);
        });
    }

    private static String describe(Throwable thrown) {
        return Carrier.withoutEffect(() -> StableText.of(thrown) + CauseChain.causes(thrown, StableText::of));
    }

    /** Records an exception at the line where it arose, unless the step goes on to report it as uncaught. */
    private static void noteCaught(Throwable thrown, AbstractProcess process, StepNotes notes) {
        Clause clause = Clause.of(Clause.Type.EXCEPTION, "encounters %s", describe(thrown));
        Note.Site site = process.frames().siteOf(thrown).orElseGet(notes::site);
        notes.addException(thrown, false, () -> {
            Failure uncaught = process.runtime().world().cluster().failure();
            return uncaught != null && uncaught.cause() == thrown ? null : new Note(Note.Kind.ACTION, clause, "", site);
        });
    }

    /** Called before each loop iteration after the first. Terminates the code of an aborted execution. */
    public static void repeat() {
        if (ExecutionThreads.anyIsAborting() || Tracing.isRequested()) {
            watchedRepeat();
        }
    }

    /** Called at the start of each of the application's lambdas, which are the loop bodies of streams and of Scala. */
    public static void enterLambda() {
        Spinning spinning = Tracing.isRequested() ? Spinning.current() : null;
        if (spinning != null) {
            spinning.countComputing();
        }
    }

    private static void watchedRepeat() {
        if (ExecutionThreads.anyIsAborting()) {
            endIfAborted();
        }
        Spinning spinning = Tracing.isRequested() ? Spinning.current() : null;
        if (spinning != null) {
            spinning.recordIteration();
        }
    }

    private static void endIfAborted() {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null && thread.process().runtime().world().threads().isAborted()) {
            throw new ProcessEnded();
        }
    }

    /** Called before an operation that a loop may use to wait for another thread. */
    public static void poll(int location) {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null) {
            thread.spinning().recordLocation(location);
            thread.spinning().spend(Spinning.POLL_NANOS);
        }
    }

    /** Called at the source locations that are used to detect progress in a busy-wait loop. */
    public static void pass(int location) {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null) {
            thread.spinning().recordLocation(location);
        }
    }

    /** Called before a loop that keeps no state in local variables. */
    public static void enterLoop() {
        Spinning spinning = Tracing.isRequested() ? Spinning.current() : null;
        if (spinning != null) {
            spinning.recordLoopEntry();
        }
    }

    /** Called between the iterations of a loop that keeps no state in local variables. */
    public static void iterate() {
        Spinning spinning = Spinning.current();
        if (spinning != null) {
            spinning.recordStatelessIteration();
        }
    }

    /** Called before code that may change the heap. */
    public static void change() {
        if (Tracing.isRequested()) {
            attempted(true);
        }
    }

    /** Called after an operation such as a compare-and-set, which counts as polling if it fails. */
    public static void attempted(boolean succeeded) {
        Spinning spinning = Tracing.isRequested() ? Spinning.current() : null;
        if (spinning != null) {
            spinning.recordAttempt(succeeded);
        }
    }

    /** Called before and after an interface call. */
    public static void indirectCall(boolean returned) {
        if (Tracing.isRequested()) {
            tracedIndirectCall(returned);
        }
    }

    private static void tracedIndirectCall(boolean returned) {
        Spinning spinning = Spinning.current();
        if (spinning != null) {
            spinning.recordIndirectCall(returned);
        }
    }

    /** Called before each attempt of a timed verification. Its loop only waits, so a high cost cannot delay it. */
    public static void pollMock() {
        Spinning spinning = Spinning.current();
        if (spinning != null) {
            spinning.spend(Spinning.MOCK_POLL_NANOS);
        }
    }

    /** Called at the start of a {@code catch} block. */
    public static void recover(Object thrown) {
        Spinning.countException((Throwable) thrown);
    }

    /** Called before the application reads the monotonic clock. */
    public static void tick() {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null) {
            SimulatedProcess.of(thread).tick();
        }
    }
}
