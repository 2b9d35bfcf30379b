package dev.heddle.loading;

import dev.heddle.harness.library.SpecialCase;
import dev.heddle.jvm.agent.Agent;
import dev.heddle.jvm.rewriting.ClassRewriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.objectweb.asm.tree.ClassNode;

/**
 * The classes of a classpath, woven at most once and kept between runs in one archive for each jar or directory.
 *
 * <p>The name of an archive is a checksum of the jar or directory, Heddle, the JDK and the settings of the {@link Scopes}.
 * The woven bytes of a class also depend on other classes, such as the supertypes of the types that it mentions. So
 * each class is stored with the names that were looked up to weave it, and is used only if the {@link Fingerprints} of
 * these names are unchanged.
 */
final class TargetClasses {

    /**
     * The bytes to define a class with.
     *
     * @param source the jar or directory that holds the original, or null if the class is not on the classpath
     */
    record Definition(ClassPathEntry source, byte[] bytes) {}

    /** One class from each jar, other than the adapter, whose code weaves or is called by woven classes. */
    private static final List<Class<?>> WEAVING_CODE =
            List.of(TargetClasses.class, Agent.class, ClassNode.class, SpecialCase.class);
    /** The checksums of Heddle's own jars and directories, which are computed once for each process. */
    private static final Map<Path, Long> OWN_CHECKSUMS = new ConcurrentHashMap<>();

    /** Runs when this process first meets a combination of jars that the cache does not know. */
    static final AtomicReference<Runnable> BEFORE_WEAVING = new AtomicReference<>(() -> {});
    /** The archive entry that records that the check of {@link #checkOnce} has passed. */
    private static final WovenClass CHECKED = new WovenClass("-checked", List.of(), 0, Map.of());
    /** Stands for the checksum of a jar if a class comes from the parent loader. */
    private static final long PARENT = 0;

    private final ClassPath classPath;
    private final JoinPoints joinPoints;
    private final Path cache;
    private final Fingerprints fingerprints;
    private final ClassWeaver weaver;
    /** The checksum of all that weaving depends on, other than classes. */
    private final long settings;
    private final Map<Long, ClassArchive> archives = new ConcurrentHashMap<>();
    /**
     * The helper classes that weaving has generated. Only a woven class refers to its helpers, so they are added here
     * before they are needed.
     */
    private final Map<String, byte[]> generated = new ConcurrentHashMap<>();

    /**
     * @param classBytes returns the unwoven bytes of a class by its name with slashes, or null
     * @param cache the directory for archives, or null to keep classes in memory only
     */
    TargetClasses(
            ClassPath classPath, Aspects aspects, Function<String, byte[]> classBytes, Scopes scopes, Path cache) {
        this.classPath = classPath;
        this.cache = cache;
        joinPoints = aspects.joinPoints();
        fingerprints = new Fingerprints(classPath, classBytes, scopes);
        weaver = new ClassWeaver(aspects, classBytes, scopes::of, fingerprints);
        settings = cache == null ? 0 : checksumOfSettings(aspects, scopes);
    }

    /**
     * Runs the check of the join points, unless it has passed for the same jars before. Directories change often, so they
     * count only if they hold a class that the check examines.
     */
    void checkOnce(Runnable check) {
        Checksum checked = new Checksum().add(CHECKED.name());
        classPath.entries().stream()
                .filter(entry -> entry instanceof ClassPathEntry.Jar
                        || entry.classes().map(ClassPath::className).anyMatch(joinPoints::areRequiredIn))
                .forEach(entry -> checked.add(fingerprints.of(entry)));
        ClassArchive archive = archive(checked.value());
        if (archive.find(CHECKED.name(), any -> true) == null) {
            BEFORE_WEAVING.getAndSet(() -> {}).run();
            check.run();
            archive.add(CHECKED);
        }
    }

    /** Returns a class by its name with dots, or null if the classpath has none. */
    Definition find(String name) {
        if (generated.containsKey(name)) {
            return new Definition(null, generated.get(name));
        }
        String resource = TargetClassLoader.resourceOf(name);
        ClassPathEntry entry = classPath.find(resource);
        return entry == null ? null : new Definition(entry, woven(
                name, fingerprints.of(entry), () -> weaver.prepare(name, entry.path(), entry.read(resource))));
    }

    /** Returns the woven form of a class that only the parent loader has. */
    Definition ofParent(String name, byte[] bytes) {
        return new Definition(null, woven(name, PARENT, () -> weaver.prepare(name, "Heddle's jar", bytes)));
    }

    /**
     * Returns the bytes of a class from its archive, or weaves and stores them.
     *
     * @param source the checksum of the jar or directory that holds the class
     */
    private byte[] woven(String name, long source, Supplier<WovenClass> weave) {
        ClassArchive archive = archive(source);
        WovenClass woven = archive.find(name, stored -> stored.fingerprint() == fingerprints.of(stored.dependencies()));
        if (woven == null) {
            woven = weave.get();
            archive.add(woven);
        }
        woven.bytes().forEach((other, bytes) -> {
            if (!other.equals(name)) {
                generated.put(other, bytes);
            }
        });
        return woven.bytes().get(name);
    }

    private ClassArchive archive(long source) {
        return archives.computeIfAbsent(source, unknown -> ClassArchive.open(
                CacheDirectory.archive(cache, new Checksum().add(settings).add(source).toString())));
    }

    /** Returns a rewriter for classes that are not kept in the archives. */
    ClassRewriter rewriter() {
        return weaver.rewriter;
    }

    private static long checksumOfSettings(Aspects aspects, Scopes scopes) {
        Checksum sum = new Checksum()
                .add(Runtime.version().toString()).add(System.getProperty("java.vm.vendor")).add(scopes.settings());
        Stream.concat(aspects.locations().stream(), WEAVING_CODE.stream().map(TargetClasses::locationOf))
                .distinct()
                .forEach(location -> sum.add(OWN_CHECKSUMS.computeIfAbsent(location, TargetClasses::checksumOf)));
        return sum.value();
    }

    private static Path locationOf(Class<?> type) {
        return Resources.location(type.getClassLoader(), TargetClassLoader.resourceOf(type.getName()));
    }

    private static long checksumOf(Path location) {
        try (ClassPathEntry entry = ClassPathEntry.open(location)) {
            return new Checksum().add(entry).value();
        }
    }
}
