package dev.heddle.jvm.machine;

import dev.heddle.harness.support.library.SpecialCase;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.rewriting.CustomLoader;
import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.rewriting.RewriterOwner;
import dev.heddle.jvm.rewriting.SerialVersion;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.Unsimulated;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Arrays;

/**
 * The JDK's class loaders. A class is loaded in whichever execution first needs it, so loading must not be part of any
 * execution. Besides, a loader's locks and hashes would call handlers that may need that loader in turn.
 */
public final class LoadingCalls {
    private LoadingCalls() {}

    public static boolean loadsOutside(ClassLoader loader) {
        // A build tool such as sbt loads Heddle with a custom class loader.
        return Carrier.current() != null
                && (loader.getClass().getClassLoader() == null || loader == LoadingCalls.class.getClassLoader());
    }

    @Intercept.Body(value = "java.lang.ClassLoader.loadClass", when = "loadsOutside")
    public static Class<?> load(ClassLoader loader, String name) throws ClassNotFoundException {
        if (loader == LoadingCalls.class.getClassLoader()) {
            return Carrier.current().loadOutside(loader, name);
        } else if (loader instanceof URLClassLoader) {
            watch(loader);
        }
        return loader instanceof URLClassLoader own && hasWovenCopy(own, name)
                ? wovenCopy(own, name)
                : Carrier.current().loadOutside(loader, name);
    }

    /** Registers a loader for class rewriting if the application created it. */
    static void watch(ClassLoader loader) {
        ClassLoader classPath = Carrier.current().process().loader();
        ClassLoader known = classPath;
        while (known != null && known != loader) {
            known = known.getParent();
        }
        if (known == null && !(loader instanceof RewriterOwner) && classPath instanceof RewriterOwner owner) {
            Unsimulated.run(() -> CustomLoader.register(loader, owner));
        }
    }

    /**
     * Returns true if a class has identical bytes on the classpath under test and in an application-created loader.
     * Plugin systems load Akka through such a loader. If that loader defined the class, it would not be woven, and each
     * process would have to load it again.
     */
    public static boolean hasWovenCopy(URLClassLoader loader, String name) {
        SimulatedThread thread = SimulatedThread.current();
        if (thread == null) {
            return false;
        }
        String resource = name.replace('.', '/') + ".class";
        URL own = loader.findResource(resource);
        URL woven = own == null ? null : thread.process().loader().getResource(resource);
        boolean same = woven != null && Arrays.equals(read(own), read(woven));
        if (!same && own != null && name.endsWith(".actor.ActorSystem")) {
            throw thread.refuse("loaded " + name + " from " + own + ", which is not on the classpath under test",
                    "add that jar to the classpath, in place of any other version of it");
        }
        return same;
    }

    private static byte[] read(URL resource) {
        try (InputStream in = resource.openStream()) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + resource, e);
        }
    }

    @Intercept.Body(value = "java.net.URLClassLoader.findClass", when = "hasWovenCopy")
    public static Class<?> wovenCopy(URLClassLoader loader, String name) throws ClassNotFoundException {
        return SimulatedProcess.current().loader().loadClass(name);
    }

    /** Returns true if code under test asks for the system class loader, directly or through a JDK loader. */
    public static boolean asksForClassPath() {
        return Carrier.current() != null && Unsimulated.call(() -> StackWalker
                .getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.map(StackWalker.StackFrame::getDeclaringClass)
                        .dropWhile(type -> type != ClassLoader.class).dropWhile(LoadingCalls::isPartOfLoader).limit(1)
                        .anyMatch(caller -> RewriterOwner.of(caller.getClassLoader()) != null
                                && !SpecialCase.NEEDS_SYSTEM_LOADER.appliesTo(caller.getName()))));
    }

    private static boolean isPartOfLoader(Class<?> type) {
        return type.getClassLoader() == null && (ClassLoader.class.isAssignableFrom(type.getNestHost())
                || type.getName().equals("java.security.AccessController"));
    }

    /** Returns the loader of the classpath under test, which would be the system class loader in a real deployment. */
    @Intercept.Body(value = "java.lang.ClassLoader.getSystemClassLoader", when = "asksForClassPath")
    public static ClassLoader systemLoader() {
        return SimulatedProcess.current().loader();
    }

    public static boolean isRewritten(Class<?> type) {
        return Unsimulated.call(() -> RewriterOwner.of(type.getClassLoader()) != null && classFile(type) != null);
    }

    private static URL classFile(Class<?> type) {
        return type.getClassLoader().getResource(type.getName().replace('.', '/') + ".class");
    }

    /** Returns the default {@code serialVersionUID} that a class has before it is rewritten. */
    @Intercept.Body(value = "java.io.ObjectStreamClass.computeDefaultSUID", when = "isRewritten")
    public static long serialVersion(Class<?> type) {
        return Serializable.class.isAssignableFrom(type)
                ? Unsimulated.call(() -> SerialVersion.of(read(classFile(type))))
                : 0;
    }
}
