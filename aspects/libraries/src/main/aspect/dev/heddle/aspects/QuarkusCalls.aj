package dev.heddle.aspects;

import dev.heddle.libraries.LauncherLoader;
import dev.heddle.loading.Advises;
import java.net.URL;
import java.util.Enumeration;

/** Advice that makes the class loader of Quarkus's launcher prefer the classpath; see {@link LauncherLoader}. */
public aspect QuarkusCalls {
    private static final String LOADER = "io.quarkus.bootstrap.runner.RunnerClassLoader";

    pointcut inLoader(ClassLoader loader) : within(io.quarkus.bootstrap.runner.RunnerClassLoade*) && this(loader);

    @Advises(value = LOADER, method = "loadClass", ifPresent = LOADER)
    Class<?> around(ClassLoader loader, String name) : inLoader(loader)
            && execution(* loadClass(String, boolean)) && args(name, *) {
        Class<?> found = LauncherLoader.fromClassPath(loader, name);
        return found != null ? found : proceed(loader, name);
    }

    @Advises(value = LOADER, method = "findResources", ifPresent = LOADER)
    Enumeration<URL> around(ClassLoader loader, String name) : inLoader(loader)
            && execution(* findResources(String)) && args(name) {
        return LauncherLoader.notOnClassPath(loader, name, proceed(loader, name));
    }
}
