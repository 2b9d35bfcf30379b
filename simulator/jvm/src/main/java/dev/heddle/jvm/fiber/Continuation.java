package dev.heddle.jvm.fiber;

import static java.lang.invoke.MethodType.methodType;

import dev.heddle.jvm.rewriting.Memory;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One of the JDK's continuations. The initializer of this class fails on a JDK that has changed them.
 *
 * @param real an instance of the {@link ContinuationClass}
 */
record Continuation(Object real) {
    private static final Memory UNSAFE = Memory.UNSAFE;
    private static final Class<?> TYPE = ContinuationClass.define();
    private static final Class<?> CHUNK = ThreadInternals.jdkClass("jdk.internal.vm.StackChunk");
    private static final long FIBER = Memory.offset(TYPE, "fiber");
    private static final long NEWEST_CHUNK = Memory.offset(TYPE.getSuperclass(), "tail");
    private static final long OLDER_CHUNK = Memory.offset(CHUNK, "parent");
    private static final long TOP_OF_CHUNK = Memory.offset(CHUNK, "sp");
    private static final long BOTTOM_OF_CHUNK = Memory.offset(CHUNK, "bottom");

    private static final MethodHandle CREATE;
    private static final MethodHandle RUN;
    private static final MethodHandle YIELD;
    private static final MethodHandle IS_DONE;
    private static final MethodHandle STACK_TRACE;
    private static final MethodHandle LIVE_FRAMES;
    private static final MethodHandle MONITORS;
    private static final MethodHandle SNAPSHOT;
    private static final MethodHandle BLOCKED_ON;

    static {
        try {
            MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(TYPE, MethodHandles.lookup());
            Class<?> scopeClass = ThreadInternals.jdkClass("jdk.internal.vm.ContinuationScope");
            Class<?> liveFrame = ThreadInternals.jdkClass("java.lang.LiveStackFrame");
            Object scope = lookup.findStatic(TYPE, "newScope", methodType(scopeClass, String.class)).invoke("heddle");
            CREATE = lookup.findConstructor(TYPE, methodType(void.class, scopeClass, Runnable.class)).bindTo(scope)
                    .asType(methodType(Object.class, Runnable.class));
            RUN = method(lookup, TYPE, "run", void.class);
            YIELD = lookup.findStatic(TYPE, "yield", methodType(boolean.class, scopeClass)).bindTo(scope);
            IS_DONE = method(lookup, TYPE, "isDone", boolean.class);
            STACK_TRACE = method(lookup, TYPE, "getStackTrace", StackTraceElement[].class);
            LIVE_FRAMES = lookup
                    .findStatic(liveFrame, "getStackWalker", methodType(StackWalker.class, TYPE.getSuperclass()))
                    .asType(methodType(StackWalker.class, Object.class));
            MONITORS = method(lookup, liveFrame, "getMonitors", Object[].class);
            Class<?> snapshot = ThreadInternals.jdkClass("jdk.internal.vm.ThreadSnapshot");
            SNAPSHOT = unreflect(snapshot.getDeclaredMethod("of", Thread.class))
                    .asType(methodType(Object.class, Thread.class));
            BLOCKED_ON = unreflect(snapshot.getDeclaredMethod("blockedOn"))
                    .asType(methodType(Object.class, Object.class));
        } catch (Throwable thrown) {
            throw ThreadInternals.rethrow(thrown);
        }
    }

    private static MethodHandle method(MethodHandles.Lookup lookup, Class<?> owner, String name, Class<?> result)
            throws ReflectiveOperationException {
        return lookup.findVirtual(owner, name, methodType(result)).asType(methodType(result, Object.class));
    }

    /** Gives access to a method without opening its package, which the application would notice. */
    private static MethodHandle unreflect(Method method) throws IllegalAccessException {
        Memory.UNSAFE.putBoolean(method, Memory.offset(AccessibleObject.class, "override"), true);
        return MethodHandles.lookup().unreflect(method);
    }

    /** Returns a continuation that has not run yet, and whose fiber {@link #fiberOf} finds. */
    static Continuation of(Runnable code, ThreadFiber fiber) {
        try {
            Object real = (Object) CREATE.invokeExact(code);
            UNSAFE.putReference(real, FIBER, fiber);
            return new Continuation(real);
        } catch (Throwable thrown) {
            throw ThreadInternals.rethrow(thrown);
        }
    }

    /** Returns the fiber of one of the JDK's continuations, or null if this copy of Heddle has not created it. */
    static @Nullable ThreadFiber fiberOf(@Nullable Object real) {
        return TYPE.isInstance(real) && UNSAFE.getReference(real, FIBER) instanceof ThreadFiber fiber ? fiber : null;
    }

    /** Runs this continuation on the calling thread until it yields or ends, and returns true if it has ended. */
    boolean run() {
        try {
            RUN.invokeExact(real);
            return (boolean) IS_DONE.invokeExact(real);
        } catch (Throwable thrown) {
            throw ThreadInternals.rethrow(thrown);
        }
    }

    /** Suspends the running continuation until it runs again. Returns false at once if it is pinned. */
    static boolean yieldRunning() {
        try {
            return (boolean) YIELD.invokeExact();
        } catch (Throwable thrown) {
            throw ThreadInternals.rethrow(thrown);
        }
    }

    /** Returns the size of this suspended continuation's stack. */
    long stackBytes() {
        long words = 0;
        Object chunk = UNSAFE.getReference(real, NEWEST_CHUNK);
        while (chunk != null) {
            words += UNSAFE.getInt(chunk, BOTTOM_OF_CHUNK) - UNSAFE.getInt(chunk, TOP_OF_CHUNK);
            chunk = UNSAFE.getReference(chunk, OLDER_CHUNK);
        }
        return words * Long.BYTES;
    }

    /** Returns the frames of this suspended continuation. */
    StackTraceElement[] stackTrace() {
        try {
            return (StackTraceElement[]) STACK_TRACE.invokeExact(real);
        } catch (Throwable thrown) {
            throw ThreadInternals.rethrow(thrown);
        }
    }

    /** Returns the objects whose monitors this suspended continuation holds. */
    List<Object> monitors() {
        try {
            StackWalker walker = (StackWalker) LIVE_FRAMES.invokeExact(real);
            List<Object> monitors = new ArrayList<>();
            for (Object frame : walker.walk(frames -> frames.toList())) {
                Collections.addAll(monitors, (Object[]) MONITORS.invokeExact(frame));
            }
            // The compiler may have removed an object that no other thread can see.
            monitors.removeIf(monitor -> monitor == null);
            return monitors;
        } catch (Throwable thrown) {
            throw ThreadInternals.rethrow(thrown);
        }
    }

    /** Returns the object whose monitor an operating system's thread is trying to enter, or null. */
    static @Nullable Object monitorAwaitedBy(Thread real) {
        try {
            Object snapshot = (Object) SNAPSHOT.invokeExact(real);
            return snapshot == null ? null : (Object) BLOCKED_ON.invokeExact(snapshot);
        } catch (IllegalStateException notBlocked) {
            return null;
        } catch (Throwable thrown) {
            throw ThreadInternals.rethrow(thrown);
        }
    }
}
