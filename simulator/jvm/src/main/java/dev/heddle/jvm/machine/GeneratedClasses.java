package dev.heddle.jvm.machine;

import dev.heddle.jvm.rewriting.CustomLoader;
import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.rewriting.RewriterOwner;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.Unsimulated;
import java.lang.invoke.MethodHandles;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.security.ProtectionDomain;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import org.objectweb.asm.ClassTooLargeException;
import org.objectweb.asm.MethodTooLargeException;

/**
 * The classes that the code under test defines itself, with a {@link CustomLoader} or in the loader of its classpath.
 *
 * <p>Libraries such as Guice generate classes at run time. Each process generates them again, under the same names, but
 * a class loader accepts a name only once. So a later process gets the class that the first process defined. It is
 * rewritten like a library class, so each process has its own static fields.
 */
public final class GeneratedClasses {
    private static final Map<ClassLoader, Map<ByteBuffer, Reference<Class<?>>>> DEFINED = new WeakHashMap<>();
    /** The rewritten bytes that are being passed to the JDK's own method, and must not be intercepted again. */
    private static final Set<byte[]> REWRITTEN =
            Collections.synchronizedSet(Collections.newSetFromMap(new IdentityHashMap<>()));

    private GeneratedClasses() {}

    @FunctionalInterface
    private interface Definer {
        Object define(byte[] bytes) throws ReflectiveOperationException;
    }

    /** Returns true within a simulation, and for a custom loader, which often defines its classes outside. */
    public static boolean definesForApplication(ClassLoader loader, String name, Object bytes) {
        return Carrier.current() != null || (CustomLoader.of(loader) != null && !REWRITTEN.contains(bytes));
    }

    @Intercept.Body(value = "java.lang.ClassLoader.defineClass", when = "definesForApplication")
    public static Class<?> define(ClassLoader loader, String name, ByteBuffer buffer, ProtectionDomain domain)
            throws Throwable {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return define(loader, name, bytes, 0, bytes.length, domain);
    }

    @Intercept.Body(value = "java.lang.ClassLoader.defineClass", when = "definesForApplication")
    public static Class<?> define(
            ClassLoader loader, String name, byte[] bytes, int offset, int length, ProtectionDomain domain)
            throws Throwable {
        return once(loader, Arrays.copyOfRange(bytes, offset, offset + length), rewritten -> {
            Method original = ClassLoader.class.getDeclaredMethod(
                    "defineClass", String.class, byte[].class, int.class, int.class, ProtectionDomain.class);
            original.setAccessible(true);
            REWRITTEN.add(rewritten);
            try {
                return original.invoke(loader, name, rewritten, 0, rewritten.length, domain);
            } finally {
                REWRITTEN.remove(rewritten);
            }
        });
    }

    @Intercept.Body("java.lang.invoke.MethodHandles$Lookup.defineClass")
    public static Class<?> define(MethodHandles.Lookup lookup, byte[] bytes) throws Throwable {
        return once(lookup.lookupClass().getClassLoader(), bytes.clone(), lookup::defineClass);
    }

    /**
     * Defines a class, unless the loader already has a class with these bytes. Runs outside of the simulation, because
     * only the first process defines the class, and that must not change its execution.
     */
    private static Class<?> once(ClassLoader loader, byte[] bytes, Definer definer) throws Throwable {
        if (Carrier.current() != null) {
            LoadingCalls.watch(loader);
        }
        Object result = Unsimulated.call(() -> {
            try {
                return knownOrNew(classesOf(loader), ByteBuffer.wrap(bytes),
                        original -> definer.define(rewrite(loader, original)));
            } catch (ReflectiveOperationException e) {
                return e instanceof InvocationTargetException ? e.getCause() : e;
            }
        });
        if (result instanceof Throwable thrown) {
            throw thrown;
        }
        return (Class<?>) result;
    }

    private static byte[] rewrite(ClassLoader loader, byte[] bytes) {
        try {
            if (loader instanceof RewriterOwner owner) {
                return owner.rewriter().rewriteGenerated(bytes);
            }
            CustomLoader custom = CustomLoader.of(loader);
            return custom == null ? bytes : custom.rewrite(bytes);
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            Throwable cause = e.getCause();
            boolean isValid = cause instanceof MethodTooLargeException || cause instanceof ClassTooLargeException;
            // Leave invalid classes for the JVM to report.
            return isValid ? Carrier.refuseClass(cause) : bytes;
        }
    }

    private static synchronized Map<ByteBuffer, Reference<Class<?>>> classesOf(ClassLoader loader) {
        return DEFINED.computeIfAbsent(loader, unknown -> new HashMap<>());
    }

    @SuppressWarnings("ByteBufferBackingArray") // The buffer wraps a whole array.
    private static Class<?> knownOrNew(Map<ByteBuffer, Reference<Class<?>>> classes, ByteBuffer bytes, Definer definer)
            throws ReflectiveOperationException {
        // Several workers may generate the same class at once.
        synchronized (classes) {
            if (!classes.containsKey(bytes)) {
                // The loader keeps its classes, so the reference is not cleared while it is needed.
                classes.put(bytes, new WeakReference<>((Class<?>) definer.define(bytes.array())));
            }
            return classes.get(bytes).get();
        }
    }
}
