package dev.heddle.loading;

import dev.heddle.harness.library.SpecialCase;
import dev.heddle.jvm.agent.Agent;
import dev.heddle.jvm.rewriting.ClassRewriter;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import org.objectweb.asm.tree.ClassNode;

/**
 * The classes of a class path, woven at most once and kept in archives between runs.
 *
 * <p>Weaving depends on more than the class: AspectJ looks at the supertypes of each type that a class mentions. So
 * the name of an archive is a checksum of all that the weaver can see: the class path, Heddle, AspectJ and the JDK.
 *
 * <p>Classes from folders, which change often, have a separate archive. Once the weaver of the jars looks up a type in
 * a package that also occurs in a folder, further classes from jars go to that archive too. The archive of the jars
 * lists the packages that were looked up, and is not used with folders that have one of them.
 */
final class TargetClasses {

    /** One class from each jar, other than the adapter, whose code weaves or is called by woven classes. */
    private static final List<Class<?>> WEAVING_CODE =
            List.of(TargetClasses.class, Agent.class, ClassNode.class, SpecialCase.class);
    /** The checksums of Heddle's own jars and folders, which are computed once for each process. */
    private static final Map<Path, String> OWN_CHECKSUMS = new ConcurrentHashMap<>();

    /** Runs when this process first meets jars whose classes are not in the cache. */
    static final AtomicReference<Runnable> BEFORE_WEAVING = new AtomicReference<>(() -> {});
    /** The name of the archive entry that records that the check of {@link #checkOnce} has passed. */
    private static final String CHECKED = "-checked";
    /** The prefix of the archive entries that name the packages in which the weaver of the jars has looked. */
    private static final String SEEN = "-seen ";

    private final ClassPath classPath;
    private final Set<String> folderClasses = new HashSet<>();
    private final Set<String> folderPackages = new HashSet<>();
    private final ClassArchive ofJars;
    private final ClassArchive ofFolders;
    private final ClassWeaver jarWeaver;
    private final ClassWeaver folderWeaver;
    private volatile boolean jarsSeeFolders;

    /**
     * @param classBytes returns the unwoven bytes of a class by its name with slashes, or null
     * @param cache the folder for archives, or null to keep classes in memory only
     */
    TargetClasses(
            ClassPath classPath, Aspects aspects, Function<String, byte[]> classBytes, Scopes scopes, Path cache) {
        this.classPath = classPath;
        classPath.entries().stream().filter(ClassPathEntry.Folder.class::isInstance)
                .flatMap(ClassPathEntry::classes)
                .forEach(resource -> {
                    folderClasses.add(resource);
                    folderPackages.add(packageOf(resource));
                });
        String jars = cache == null ? "" : checksumOfJars(aspects);
        ClassArchive shared = ClassArchive.open(CacheFolder.archive(cache, jars));
        jarsSeeFolders = folderPackages.stream().anyMatch(name -> shared.has(SEEN + name));
        ofJars = jarsSeeFolders ? ClassArchive.open(null) : shared;
        ofFolders = ClassArchive.open(CacheFolder.archive(cache, cache == null ? "" : checksumOfAll(jars)));
        jarWeaver = new ClassWeaver(aspects, classBytes.compose(this::seenByJar), name -> scopes.of(seenByJar(name)),
                (name, woven) -> archiveOfJar().add(name, ClassArchive.Stored.GENERATED, woven));
        folderWeaver = new ClassWeaver(aspects, classBytes, scopes::of,
                (name, woven) -> ofFolders.add(name, ClassArchive.Stored.GENERATED, woven));
    }

    private String seenByJar(String name) {
        if (folderPackages.contains(packageOf(name))) {
            jarsSeeFolders = true;
        } else {
            archiveOfJar().mark(SEEN + packageOf(name));
        }
        return name;
    }

    /** Runs a check of the jars, unless it has passed for the same jars before. */
    void checkOnce(Runnable check) {
        if (!ofJars.has(CHECKED) && !ofFolders.has(CHECKED)) {
            BEFORE_WEAVING.getAndSet(() -> {}).run();
            check.run();
            archiveOfJar().mark(CHECKED);
        }
    }

    private ClassArchive archiveOfJar() {
        return jarsSeeFolders ? ofFolders : ofJars;
    }

    /** Returns a class by its name with dots, or null if the class path has none. */
    ClassArchive.Stored find(String name) {
        String resource = TargetClassLoader.resourceOf(name);
        boolean inFolder = folderClasses.contains(resource);
        ClassArchive.Stored stored = inFolder ? null : ofJars.find(name);
        if (stored == null) {
            stored = ofFolders.find(name);
        }
        return stored == null ? prepare(name, resource, inFolder) : stored;
    }

    private ClassArchive.Stored prepare(String name, String resource, boolean inFolder) {
        ClassPathEntry entry = classPath.find(resource);
        if (entry == null) {
            return null;
        }
        byte[] bytes = (inFolder ? folderWeaver : jarWeaver).prepare(name, entry.path(), entry.read(resource));
        ClassArchive archive = inFolder ? ofFolders : archiveOfJar();
        return archive.add(name, classPath.indexOf(entry), bytes);
    }

    /** Weaves a class that only the parent loader has, and returns it; {@link #find} returns it from then on. */
    ClassArchive.Stored addWoven(String name, byte[] bytes) {
        byte[] woven = jarWeaver.prepare(name, "Heddle's jar", bytes);
        return archiveOfJar().add(name, ClassArchive.Stored.GENERATED, woven);
    }

    /** Returns a rewriter for classes that are not kept in the archives. */
    ClassRewriter rewriter() {
        return folderWeaver.rewriter;
    }

    private static String packageOf(String name) {
        return name.substring(0, name.lastIndexOf('/') + 1);
    }

    /** Returns the checksum of the JDK, Heddle and the jars. For folders, only the positions count. */
    private String checksumOfJars(Aspects aspects) {
        Checksum sum = new Checksum()
                .add(Runtime.version().toString()).add(System.getProperty("java.vm.vendor"));
        Stream.concat(aspects.locations().stream(), WEAVING_CODE.stream().map(TargetClasses::locationOf))
                .distinct()
                .forEach(location -> sum.add(OWN_CHECKSUMS.computeIfAbsent(location, TargetClasses::checksumOf)));
        for (ClassPathEntry entry : classPath.entries()) {
            if (entry instanceof ClassPathEntry.Folder) {
                sum.add("folder");
            } else {
                sum.add(entry);
            }
        }
        return sum.toString();
    }

    private String checksumOfAll(String jars) {
        Checksum sum = new Checksum().add(jars).add(jarsSeeFolders ? "with the jars" : "beside the jars");
        classPath.entries().stream().filter(ClassPathEntry.Folder.class::isInstance).forEach(sum::add);
        return sum.toString();
    }

    private static Path locationOf(Class<?> type) {
        return Resources.location(type.getClassLoader(), TargetClassLoader.resourceOf(type.getName()));
    }

    private static String checksumOf(Path location) {
        ClassPathEntry entry = ClassPathEntry.open(location);
        try {
            return new Checksum().add(entry).toString();
        } finally {
            entry.close();
        }
    }
}
