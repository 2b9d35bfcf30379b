package dev.heddle.loading;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The checksums of the classes that the weaver looks up on a classpath. Thread-safe.
 *
 * <p>The fingerprint of a class is the checksum of the whole jar or directory that holds it. This avoids reading any
 * class, and also covers the {@linkplain Scopes scope} of the class, which depends on the other classes in its jar.
 */
final class Fingerprints {

    private final ClassPath classPath;
    private final Scopes scopes;
    private final Function<String, byte[]> classBytes;
    private final IdentityHashMap<ClassPathEntry, Long> ofEntries = new IdentityHashMap<>();
    private final Map<String, Long> ofClasses = new ConcurrentHashMap<>();

    /** @param classBytes returns the unwoven bytes of a class by internal name, or null */
    Fingerprints(ClassPath classPath, Function<String, byte[]> classBytes, Scopes scopes) {
        this.scopes = scopes;
        this.classPath = classPath;
        this.classBytes = classBytes;
        // Read the jars immediately: a later build may replace a file, while the classpath still has the old one open.
        classPath.entries().forEach(entry -> ofEntries.put(entry, new Checksum().add(entry).value()));
    }

    long of(ClassPathEntry entry) {
        return ofEntries.get(entry);
    }

    /** Returns a value that changes if one of these classes, given by internal name, changes, appears or disappears. */
    long of(List<String> names) {
        Checksum sum = new Checksum();
        for (String name : names) {
            sum.add(ofClasses.computeIfAbsent(name, this::ofClass));
        }
        return sum.value();
    }

    private long ofClass(String name) {
        if (name.startsWith("java/")) {
            // The JDK's version is part of each archive's name.
            return 0;
        }
        ClassPathEntry entry = classPath.find(name + ".class");
        if (entry != null && Origin.of(name.replace('/', '.')).prefersClassPath()) {
            return of(entry) + scopes.byPackage(name).map(included -> included ? 1 : 2).orElse(0);
        }
        // The class may come from the parent loader, whose jars are not known.
        byte[] bytes = classBytes.apply(name);
        return new Checksum().add(entry == null ? 0 : of(entry)).add(bytes == null ? new byte[0] : bytes).value();
    }
}
