package dev.heddle.jvm;

import dev.heddle.jvm.rewriting.Intercept;

/**
 * The JDK's class loaders. A class is loaded in whichever execution first needs it, so loading must not be part of any
 * execution. Besides, a loader's locks and hashes would call handlers that may need that loader in turn.
 */
public final class LoadingCalls {
    private LoadingCalls() {}

    public static boolean isJdkLoader(ClassLoader loader) {
        return Carrier.current() != null && loader.getClass().getClassLoader() == null;
    }

    /**
     * Loads a class outside of the simulation. Does not use {@link Carrier#outside}, because the JVM would load classes
     * to create the lambda.
     */
    @Intercept.Body(value = "java.lang.ClassLoader.loadClass", when = "isJdkLoader")
    public static Class<?> load(ClassLoader loader, String name) throws ClassNotFoundException {
        Carrier carrier = Carrier.current();
        SimulatedJvm jvm = carrier.jvm;
        SimulatedThread running = carrier.running;
        carrier.jvm = null;
        carrier.running = null;
        try {
            return loader.loadClass(name);
        } finally {
            carrier.jvm = jvm;
            carrier.running = running;
        }
    }
}
