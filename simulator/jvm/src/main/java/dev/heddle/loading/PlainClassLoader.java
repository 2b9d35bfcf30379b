package dev.heddle.loading;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;

/**
 * A loader that loads a classpath as a normal JVM would, without any rewriting. The only Heddle classes that link
 * against the classpath are those that run the test frameworks.
 */
public final class PlainClassLoader extends URLClassLoader {
    static {
        registerAsParallelCapable();
    }

    private static final ClassLoader HEDDLE = PlainClassLoader.class.getClassLoader();

    public PlainClassLoader(List<Path> classPath) {
        super(classPath.stream().map(Path::toUri).map(Resources::url).toArray(URL[]::new),
                ClassLoader.getPlatformClassLoader());
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        if (name.startsWith("dev.heddle.frameworks.")) {
            byte[] bytes = Resources.bytes(HEDDLE, TargetClassLoader.resourceOf(name));
            return defineClass(name, bytes, 0, bytes.length);
        }
        // The classpath may lack sbt's test interface, and the command line lacks Heddle's JUnit engine.
        boolean shared = (Origin.isHeddle(name) || name.startsWith("sbt.testing."))
                && HEDDLE.getResource(TargetClassLoader.resourceOf(name)) != null;
        return shared ? HEDDLE.loadClass(name) : super.findClass(name);
    }
}
