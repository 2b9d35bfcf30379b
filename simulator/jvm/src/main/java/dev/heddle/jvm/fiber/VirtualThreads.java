package dev.heddle.jvm.fiber;

import static java.lang.invoke.MethodType.methodType;

import dev.heddle.jvm.rewriting.JdkRewriter;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import org.jspecify.annotations.Nullable;

/**
 * The source of virtual threads in a simulation: the class that the JDK itself uses on a JVM without continuations. Its
 * usual class cannot serve, because that switches the current thread and its monitors by itself.
 */
public final class VirtualThreads {
    public static final String BOUND_CLASS = "java.lang.ThreadBuilders$BoundVirtualThread";

    private static final MethodHandle CREATE;

    static {
        try {
            MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(Thread.class, MethodHandles.lookup());
            CREATE = lookup.findConstructor(ThreadInternals.jdkClass(BOUND_CLASS),
                    methodType(void.class, String.class, int.class, Runnable.class))
                    .asType(methodType(Thread.class, String.class, int.class, Runnable.class));
            // Any virtual thread may need these. They create a pool and a group, which belong to no process.
            lookup.ensureInitialized(ThreadInternals.jdkClass("java.lang.VirtualThread"));
            lookup.ensureInitialized(ThreadInternals.jdkClass("java.lang.Thread$Constants"));
        } catch (ReflectiveOperationException absent) {
            throw JdkRewriter.lacks(BOUND_CLASS);
        }
    }

    private VirtualThreads() {}

    /** Initializes this class and those of the JDK. Must be called outside of any simulation. */
    public static void prepare() {}

    /** Returns a new virtual thread, given the arguments of the JDK's own factory. */
    public static Thread create(@Nullable String name, int characteristics, Runnable task) {
        try {
            return (Thread) CREATE.invokeExact(name, characteristics, task);
        } catch (Throwable thrown) {
            throw ThreadInternals.rethrow(thrown);
        }
    }
}
