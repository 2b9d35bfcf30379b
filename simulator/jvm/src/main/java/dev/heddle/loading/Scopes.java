package dev.heddle.loading;

import dev.heddle.harness.support.library.ApplicationCode;
import dev.heddle.harness.support.library.ProjectSettings;
import dev.heddle.harness.support.library.SpecialCase;
import dev.heddle.harness.world.host.Impairment;
import dev.heddle.jvm.rewriting.Scope;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The {@link Scope} of each class on a classpath, which determines how much the class is rewritten. Thread-safe. */
final class Scopes {

    private static final String API = "dev/heddle/api/";

    /**
     * The names of jars with a project's tests, which end with a classifier. In a library for testing, such as
     * {@code spring-test-6.1.0.jar}, the version comes last.
     */
    static final Pattern TEST_JAR = Pattern.compile(
            "(?i)(.*[-_.])?((unit|integration|functional)?tests?([-_]?(fixtures|classes|jar))?|it)\\.jar");

    /** The resources through which SLF4J 2 and SLF4J 1 find a backend. */
    private static final List<String> BACKEND_MARKS =
            List.of("META-INF/services/org.slf4j.spi.SLF4JServiceProvider", "org/slf4j/impl/StaticLoggerBinder.class");

    final ProjectSettings project;
    private final ClassPath classPath;
    /** The {@linkplain #root roots} of the packages that hold the scenarios, the tests or a packaged service. */
    private final Set<String> roots;
    /** The actor library, or null. */
    private final Library library;
    private final boolean server;
    final boolean hasLoggingBackend;
    private final Map<String, Scope> byName = new ConcurrentHashMap<>();
    private final Map<Path, Boolean> byJar = new ConcurrentHashMap<>();
    private volatile BiPredicate<ClassPathEntry, BooleanSupplier> scans = (jar, scan) -> scan.getAsBoolean();

    Scopes(ClassPath classPath, Library library, Purpose purpose) {
        server = purpose.server();
        this.classPath = classPath;
        this.library = library;
        hasLoggingBackend = BACKEND_MARKS.stream().anyMatch(resource -> classPath.find(resource) != null);
        project = readSettings(classPath);
        roots = classPath.entries().stream()
                .filter(entry -> holdsScenariosOrTests(entry) || QuarkusPackage.isApplicationJar(entry.path()))
                .flatMap(ClassPathEntry::classes).map(Scopes::root).collect(Collectors.toCollection(HashSet::new));
        if (purpose.mainClass() != null) {
            roots.add(root(purpose.mainClass().replace('.', '/')));
        }
    }

    private boolean holdsScenariosOrTests(ClassPathEntry entry) {
        if (entry instanceof ClassPathEntry.Directory) {
            return true;
        }
        if (TEST_JAR.matcher(String.valueOf(entry.path().getFileName())).matches()) {
            return true;
        }
        return entry == classPath.entries().get(0) && usesApi(entry);
    }

    /** Returns true if a jar refers to Heddle's API. Skips the actor library's own jar, which is slow to scan. */
    private boolean usesApi(ClassPathEntry jar) {
        boolean onlyLibrary = library != null && jar.classes().allMatch(name -> name.startsWith(library.directory));
        return !(onlyLibrary && jar.has(library.mainClass())) && jar.mentions(API);
    }

    private static ProjectSettings readSettings(ClassPath classPath) {
        ClassPathEntry entry = classPath.find(ProjectSettings.RESOURCE);
        try {
            ProjectSettings settings = entry == null ? ProjectSettings.DEFAULT
                    : ProjectSettings.parse(entry.read(ProjectSettings.RESOURCE));
            Impairment.ofTests(settings.network());
            return settings;
        } catch (IOException | IllegalArgumentException e) {
            throw new LoadingException(ProjectSettings.RESOURCE + " in " + entry.path() + ": " + e.getMessage(), e);
        }
    }

    /** Returns the part of a class's package that names its organization or project, such as {@code com/example}. */
    private static String root(String name) {
        List<String> parts = List.of(name.split("/"));
        int length = 2;
        if (SpecialCase.SHARED_DOMAIN.appliesTo(name)) {
            length = 3;
        } else if (parts.get(0).length() > 3) {
            // A first segment of more than three letters is not a top-level domain.
            length = 1;
        }
        return String.join("/", parts.subList(0, Math.min(length, parts.size() - 1)));
    }

    /**
     * Returns true if the package of a class belongs to the application, false if it is excluded, and empty if that
     * depends on the class's jar or directory.
     */
    Optional<Boolean> byPackage(String name) {
        if (server) {
            return Optional.of(false);
        }
        String dotted = name.replace('/', '.');
        Optional<Boolean> configured = project.includes(dotted);
        if (configured.isPresent()) {
            return configured;
        }
        if (isOfFramework(name)) {
            return Optional.of(false);
        }
        boolean isRelated = roots.contains(root(name)) && ApplicationCode.contains(dotted)
                && !SpecialCase.RELOCATED.appliesTo(name);
        return isRelated ? Optional.of(true) : Optional.empty();
    }

    /** Returns true for a class in a framework's jar, and for the classes that Play or Quarkus generate. */
    private boolean isOfFramework(String name) {
        return isInFrameworkJar(name) || isPlayRouter(name) || isGeneratedByQuarkus(name);
    }

    private boolean isGeneratedByQuarkus(String name) {
        ClassPathEntry entry = classPath.find(name + ".class");
        return entry != null && QuarkusPackage.isGeneratedJar(entry.path());
    }

    private boolean isInFrameworkJar(String name) {
        if (!SpecialCase.FRAMEWORK.appliesTo(name)) {
            return false;
        }
        return !ApplicationCode.contains(name) || classPath.find(name + ".class") instanceof ClassPathEntry.Jar;
    }

    private boolean isPlayRouter(String name) {
        String outer = name.contains("$") ? name.substring(0, name.indexOf('$')) : name;
        if (outer.endsWith("/RoutesPrefix")) {
            return true;
        }
        return outer.endsWith("/Routes") && classPath.find(outer + "Prefix.class") != null;
    }

    /** Returns everything that a class's scope depends on, other than {@link #byPackage} and its jar or directory. */
    String settings() {
        return library + " " + hasLoggingBackend;
    }

    /** Sets the cache for the scans that decide if a jar belongs to the application. A scan reads the whole jar. */
    void cacheScans(BiPredicate<ClassPathEntry, BooleanSupplier> cache) {
        scans = cache;
    }

    /** Returns the scope of a class by its internal name. */
    Scope of(String name) {
        if (name.startsWith("java/")) {
            return Scope.JDK;
        } else if (library != null && name.startsWith(library.directory)) {
            // Tests are often in the library's packages, to reach its internals.
            return classPath.find(name + ".class") instanceof ClassPathEntry.Directory
                    ? Scope.APPLICATION
                    : Scope.FRAMEWORK;
        }
        if (SpecialCase.STATICS_OF_ALL_PROCESSES.appliesTo(name) || Origin.isHeddle(name)) {
            return Scope.RUNTIME;
        }
        if (!hasLoggingBackend && SpecialCase.LOGGING_FACADE.appliesTo(name)) {
            return Scope.RUNTIME;
        }
        return byName.computeIfAbsent(name, this::ofClassPath);
    }

    /**
     * Returns the scope of a class that is not part of a runtime. The application consists of all directories, of the
     * jars that use the actor library or Heddle, and of the classes that belong to it {@link #byPackage}.
     */
    private Scope ofClassPath(String name) {
        ClassPathEntry entry = classPath.find(name + ".class");
        if (entry == null) {
            return Scope.RUNTIME;
        }
        boolean application = byPackage(name).orElseGet(() -> entry instanceof ClassPathEntry.Directory
                || isApplicationJar(entry));
        return application ? Scope.APPLICATION : Scope.LIBRARY;
    }

    /** Returns true if a class that the classpath lacks belongs to the application {@link #byPackage}. */
    boolean isApplicationElsewhere(String name) {
        if (classPath.find(name + ".class") != null || SpecialCase.STATICS_OF_ALL_PROCESSES.appliesTo(name)) {
            return false;
        }
        return byPackage(name).orElse(false);
    }

    private boolean isApplicationJar(ClassPathEntry jar) {
        BooleanSupplier scan = () -> library == null ? jar.mentions(API) : jar.mentions(API, library.directory);
        return byJar.computeIfAbsent(jar.path(), path -> scans.test(jar, scan));
    }
}
