package dev.heddle.jvm.machine;

import dev.heddle.harness.support.library.SpecialCase;
import dev.heddle.jvm.io.Descriptors;
import dev.heddle.jvm.lang.Instructions;
import dev.heddle.jvm.process.Denials;
import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.Unsimulated;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.stream.Stream;

/** The interceptions that block native code, unless the system property {@value #ALLOWED} names its library. */
public final class NativeLibraries {
    /** Comma-separated file name fragments of libraries that do pure computation. */
    private static final String ALLOWED = "heddle.allowNative";

    /** The stores that would write to the real disk from native code. Their files contain their names. */
    private static final List<String> STORES = List.of("RocksDB", "LevelDB", "LMDB");

    /** The libraries that each class loader has loaded. Later processes use the same copy. */
    private static final Map<ClassLoader, Set<String>> LOADED = new WeakHashMap<>();

    private NativeLibraries() {}

    /** Returns true unless the JDK is loading part of itself, or the scenario's own code is loading a library. */
    public static boolean isOfApplication(Runtime runtime, Class<?> caller) {
        ClassLoader loader = caller.getClassLoader();
        return loader != null && loader != ClassLoader.getPlatformClassLoader() && (Descriptors.usesFiles()
                || (Instructions.isSimulated() && SpecialCase.WITHOUT_NATIVE_CODE.appliesTo(caller.getName())));
    }

    @Intercept.Body(value = "java.lang.Runtime.load0", when = "isOfApplication")
    public static void load(Runtime runtime, Class<?> caller, String path) throws IOException {
        requireAllowed(caller, path);
        if (!Files.isRegularFile(Path.of(path))) {
            throw new UnsatisfiedLinkError("Can't load library: " + path);
        }
        // Libraries unpack their native code into a simulated file, which the operating system cannot load.
        byte[] code = Files.readAllBytes(Path.of(path));
        once(caller, code.length + " bytes with the hash " + Arrays.hashCode(code), () -> {
            try {
                Path copy = Files.write(Files.createTempFile("heddle-native-", null), code);
                try {
                    loadReally("load0", caller, copy.toString());
                } finally {
                    Files.delete(copy);
                }
            } catch (IOException e) {
                throw new UncheckedIOException("cannot copy the native library " + path, e);
            }
        });
    }

    @Intercept.Body(value = "java.lang.Runtime.loadLibrary0", when = "isOfApplication")
    public static void loadByName(Runtime runtime, Class<?> caller, String name) {
        requireAllowed(caller, name);
        once(caller, name, () -> loadReally("loadLibrary0", caller, name));
    }

    private static void requireAllowed(Class<?> caller, String library) {
        if (SpecialCase.WITHOUT_NATIVE_CODE.appliesTo(caller.getName())) {
            throw new UnsatisfiedLinkError("native code cannot be loaded in a simulation");
        }
        Carrier.current().dependsOnProcess();
        if (SpecialCase.HARMLESS_NATIVE_CODE.appliesTo(caller.getName())) {
            return;
        }
        String file = library.substring(library.lastIndexOf('/') + 1);
        for (String store : STORES) {
            if (file.toLowerCase(Locale.ROOT).contains(store.toLowerCase(Locale.ROOT))) {
                throw new UnsatisfiedLinkError(Denials.deny("loaded " + store,
                        "its native code uses real files and threads, which cannot be simulated; in the scenario,"
                                + " give the library a store in pure Java (see docs/protocol.md#native-stores)"));
            }
        }
        if (Stream.of(System.getProperty(ALLOWED, "").split(",")).map(String::strip)
                .noneMatch(name -> !name.isEmpty() && file.contains(name))) {
            throw new UnsatisfiedLinkError(Denials.deny("loaded native code",
                    "configure the library to use its Java implementation; if it has no side effects, add " + file
                            + " (or part of that name) to the system property " + ALLOWED));
        }
    }

    private static void once(Class<?> caller, String name, Runnable load) {
        Unsimulated.run(() -> {
            synchronized (LOADED) {
                Set<String> loaded = LOADED.computeIfAbsent(caller.getClassLoader(), loader -> new HashSet<>());
                if (!loaded.contains(name)) {
                    load.run();
                    loaded.add(name);
                }
            }
        });
    }

    private static void loadReally(String method, Class<?> caller, String library) {
        try {
            Method load = Runtime.class.getDeclaredMethod(method, Class.class, String.class);
            load.setAccessible(true);
            load.invoke(Runtime.getRuntime(), caller, library);
        } catch (ReflectiveOperationException e) {
            throw e.getCause() instanceof Error error ? error : new AssertionError(e);
        }
    }
}
