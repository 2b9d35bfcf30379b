package dev.heddle.jvm.fiber;

import static java.lang.invoke.MethodType.methodType;

import dev.heddle.jvm.rewriting.JdkRewriter;
import dev.heddle.jvm.rewriting.Memory;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.util.function.Supplier;

/** The private members of {@link Thread} with which the JVM starts and ends a thread. */
public final class ThreadInternals {
    /** The JVM's numbers for the states of a thread. */
    private static final int NEW = 0;
    static final int RUNNABLE = 5;
    private static final int TERMINATED = 2;
    private static final int PARKED = 0x291;

    private static final Memory UNSAFE = Memory.UNSAFE;
    private static final Class<?> HOLDER_CLASS = jdkClass("java.lang.Thread$FieldHolder");
    private static final Class<?> VIRTUAL_THREAD = jdkClass("java.lang.VirtualThread");
    private static final long HOLDER = Memory.offset(Thread.class, "holder");
    private static final long ID = Memory.offset(Thread.class, "tid");
    /** The address of the JVM's own thread, through which {@code unpark} and {@code getStackTrace} reach it. */
    private static final long NATIVE_THREAD = Memory.offset(Thread.class, "eetop");
    private static final long STATUS = Memory.offset(HOLDER_CLASS, "threadStatus");
    private static final long STACK_SIZE = Memory.offset(HOLDER_CLASS, "stackSize");
    private static final long BUFFERS = Memory.offset(HOLDER_CLASS, "terminatingThreadLocals");
    private static final long CARRIER = Memory.offset(VIRTUAL_THREAD, "carrierThread");
    private static final MethodHandle START = method("start0");
    private static final MethodHandle DISPATCH_UNCAUGHT = method("dispatchUncaughtException", Throwable.class);
    private static final MethodHandle EXIT = method("exit");

    private ThreadInternals() {}

    /** Returns a class of the JDK, without initializing it. */
    static Class<?> jdkClass(String name) {
        Class<?> type = Class.forName(Object.class.getModule(), name);
        if (type == null) {
            throw JdkRewriter.lacks(name);
        }
        return type;
    }

    /** Defines a class in the package {@code java.lang}, unless another copy of Heddle has done so. */
    static Class<?> defineInJdk(String internalName, Supplier<byte[]> bytes) {
        Class<?> defined = Class.forName(Object.class.getModule(), internalName.replace('/', '.'));
        try {
            return defined != null ? defined
                    : MethodHandles.privateLookupIn(Object.class, MethodHandles.lookup()).defineClass(bytes.get());
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot define " + internalName, e);
        }
    }

    /** Returns a method of {@link Thread} that has no result, and throws if this JDK lacks it. */
    static MethodHandle method(String name, Class<?>... parameters) {
        try {
            return MethodHandles.privateLookupIn(Thread.class, MethodHandles.lookup())
                    .findVirtual(Thread.class, name, methodType(void.class, parameters));
        } catch (ReflectiveOperationException absent) {
            throw JdkRewriter.lacks("java.lang.Thread." + name);
        }
    }

    /** Throws what a method handle has thrown, unless that is a checked exception. The caller throws the result. */
    static Error rethrow(Throwable thrown) {
        if (thrown instanceof RuntimeException unchecked) {
            throw unchecked;
        }
        return thrown instanceof Error error ? error : new AssertionError(thrown);
    }

    /** Returns true if a thread has never run. Unlike {@link Thread#getState}, it calls no overriding method. */
    public static boolean isNew(Thread thread) {
        return UNSAFE.getInt(UNSAFE.getReference(thread, HOLDER), STATUS) == NEW;
    }

    static void setStatus(Thread thread, int status) {
        UNSAFE.putInt(UNSAFE.getReference(thread, HOLDER), STATUS, status);
    }

    /** Lets a thread that the JVM has not started look like one that waits for work. */
    public static void markAsWaiting(Thread thread) {
        setStatus(thread, PARKED);
    }

    /** Lets a thread that the JVM has not started look like one that has ended. */
    public static void markAsEnded(Thread thread) {
        setStatus(thread, TERMINATED);
    }

    /** Directs what the JVM does for a thread that it has not started, such as unparking it, to another thread. */
    static void directTo(Thread thread, Thread host) {
        UNSAFE.putLong(thread, NATIVE_THREAD, UNSAFE.getLong(host, NATIVE_THREAD));
    }

    /** Like {@link #directTo}, but also gives the thread the other's id, and thereby its monitors. */
    public static void attach(Thread thread, Thread lender) {
        UNSAFE.putLong(thread, ID, UNSAFE.getLong(lender, ID));
        directTo(thread, lender);
    }

    /** Moves the native buffers that the JDK keeps for a thread, and frees only when that thread ends. */
    public static void moveBuffers(Thread from, Thread to) {
        Object holder = UNSAFE.getReference(from, HOLDER);
        UNSAFE.putReference(UNSAFE.getReference(to, HOLDER), BUFFERS, UNSAFE.getReference(holder, BUFFERS));
        UNSAFE.putReference(holder, BUFFERS, null);
    }

    /** Ends the effect of {@link #directTo}. */
    public static void detach(Thread thread) {
        UNSAFE.putLong(thread, NATIVE_THREAD, 0);
    }

    /** Returns true if the creator of a thread has chosen the size of its stack. */
    static boolean hasOwnStackSize(Thread thread) {
        return UNSAFE.getLong(UNSAFE.getReference(thread, HOLDER), STACK_SIZE) > 0;
    }

    /** Returns the carrier of a mounted virtual thread outside of any simulation, or else the given thread. */
    public static Thread carrierOf(Thread thread) {
        return thread.getClass() == VIRTUAL_THREAD ? (Thread) UNSAFE.getReference(thread, CARRIER) : thread;
    }

    /** Does the part of {@link Thread#start} that creates the operating system's thread. */
    public static void start(Thread thread) {
        try {
            START.invokeExact(thread);
        } catch (Throwable thrown) {
            throw rethrow(thrown);
        }
    }

    /** Passes the exception that ends a thread to its handler. Like the JVM, ignores what that handler throws. */
    static void dispatchUncaught(Thread thread, Throwable uncaught) {
        try {
            DISPATCH_UNCAUGHT.invokeExact(thread, uncaught);
        } catch (Throwable ignored) {
            // The thread ends anyway.
        }
    }

    /** Lets a thread, which must be the caller, release what it holds as it ends. */
    public static void exit(Thread thread) {
        try {
            EXIT.invokeExact(thread);
        } catch (Throwable thrown) {
            throw rethrow(thrown);
        }
    }
}
