package dev.heddle.loading;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The class loader of AspectJ's weaver. AspectJ is nested in Heddle's jar, so that it cannot conflict with the version
 * in a user's project. It cannot be relocated, because compiled aspects name its classes in binary attributes.
 */
final class WeaverLoader extends URLClassLoader {

    /** The directory of the nested jars. */
    static final String DIRECTORY = "META-INF/heddle/aspectj/";

    private static final String WEAVER = "dev.heddle.loading.LoadTimeWeaver";

    private static WeaverLoader instance;

    private WeaverLoader() {
        super(new URL[] {Resources.url(BundledJars.file(DIRECTORY + "aspectjweaver.jar").toUri())},
                ClassLoader.getPlatformClassLoader());
    }

    /** Returns a function from a class's name and bytes to its woven bytes; see {@link LoadTimeWeaver}. */
    @SuppressWarnings("unchecked")
    static synchronized BiFunction<String, byte[], byte[]> newWeaver(
            List<String> aspects, Function<String, byte[]> classBytes, BiConsumer<String, byte[]> generated) {
        if (instance == null) {
            instance = new WeaverLoader();
        }
        try {
            return (BiFunction<String, byte[], byte[]>) instance.loadClass(WEAVER).getConstructors()[0]
                    .newInstance(aspects, classBytes, generated);
        } catch (ReflectiveOperationException e) {
            throw new LoadingException("cannot start AspectJ's weaver: " + Objects.toString(e.getCause(), "" + e), e);
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        if (!name.startsWith(WEAVER)) {
            return super.findClass(name);
        }
        byte[] bytes = Resources.bytes(WeaverLoader.class.getClassLoader(), TargetClassLoader.resourceOf(name));
        return defineClass(name, bytes, 0, bytes.length);
    }
}
