package dev.heddle.loading;

import dev.heddle.harness.support.library.ProjectSettings;
import dev.heddle.jvm.rewriting.ClassRewriter;
import dev.heddle.jvm.rewriting.RewriterOwner;
import dev.heddle.jvm.rewriting.Scope;
import dev.heddle.jvm.statics.IdentityHashes;
import dev.heddle.jvm.thread.Unsimulated;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Path;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.jar.Attributes.Name;
import java.util.jar.JarFile;

/**
 * The class loader of the code under test. Loads each class from its {@link Origin}, and defines {@link
 * TargetClasses}.
 */
final class TargetClassLoader extends ClassLoader implements RewriterOwner {

    static {
        registerAsParallelCapable();
    }

    /** SLF4J is defined by this loader, so that the application's log can be recorded. */
    private static final String LOGGING = "org.slf4j.";

    private final ClassPath classPath;
    private final String classPathText;
    final Scopes scopes;
    private final Map<String, Scope> scopesByName = new ConcurrentHashMap<>();
    private final TargetClasses classes;
    /**
     * The loader of the classes that all processes share. For a program, it is the scenario's loader, because only that
     * loader may have the optional parts of the API, such as Kafka.
     */
    private final ClassLoader shared;
    /**
     * The loader of the classes that the classpath lacks. A program falls back only to the JDK, because in a test the
     * parent has libraries that the program must not see.
     */
    private final ClassLoader fallback;
    final LoadedCode code;
    final Path cache;
    /** The classpaths of the scenario's programs, keyed by entries and purpose. */
    final Map<List<Object>, TargetClassPath> programs = new ConcurrentHashMap<>();
    private final Map<Path, ProtectionDomain> domains = new ConcurrentHashMap<>();

    /** The manifests of all jars, or null until they are needed. Each actor system reads them when it starts. */
    private volatile List<URL> manifests;

    TargetClassLoader(ClassPath classPath, Purpose purpose, ClassLoader parent, Path cache) {
        // The loader is unnamed, because its name would appear in stack traces, which some tests inspect.
        super(parent);
        // Set the assertion status explicitly, so that an execution does not depend on the JVM's flags.
        setDefaultAssertionStatus(true);
        // If a connection breaks during a batch, this driver fails an assertion instead of throwing an SQLException.
        setPackageAssertionStatus("org.postgresql", false);
        IdentityHashes.assignToNewLoader(this);
        this.classPath = classPath;
        classPathText = String.join(
                File.pathSeparator, classPath.entries().stream().map(entry -> entry.path().toString()).toList());
        this.cache = cache;
        shared = Objects.requireNonNullElse(purpose.scenario(), parent);
        fallback = purpose.scenario() == null ? parent : ClassLoader.getPlatformClassLoader();
        Library library = Library.on(classPath);
        Aspects aspects = Aspects.of(library, parent);
        scopes = new Scopes(classPath, library, purpose);
        code = new LoadedCode(classPath, scopes);
        classes = new TargetClasses(classPath, aspects, this::classBytes, scopes, cache);
        classes.checkOnce(() -> requireControllable(library, aspects));
    }

    /** @param library null for none */
    private void requireControllable(Library library, Aspects aspects) {
        aspects.joinPoints().requireAll(classPath, this::wovenBytes,
                library == null ? "use another version of it" : "use " + library.title + " " + library.supported);
        if (library != null) {
            library.requireLinks(classPath, aspects.names(),
                    name -> name.startsWith(library.directory) ? wovenBytes(name) : classBytes(name));
        }
    }

    /** Returns a class of the classpath as it is defined, by its internal name, or null. */
    private byte[] wovenBytes(String internalName) {
        TargetClasses.Definition found = classes.find(internalName.replace('/', '.'));
        return found == null ? null : found.bytes();
    }

    /**
     * Loads a class outside of the simulation. A class is loaded in whichever execution first needs it, so loading must
     * not be part of any execution.
     */
    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        Object result = Unsimulated.call(() -> {
            try {
                return load(name);
            } catch (ClassNotFoundException missing) {
                return missing;
            }
        });
        if (result instanceof ClassNotFoundException missing) {
            throw missing;
        }
        return (Class<?>) result;
    }

    @Override
    public ClassRewriter rewriter() {
        return classes.rewriter();
    }

    @Override
    public String classPath() {
        return classPathText;
    }

    @Override
    public ProjectSettings settings() {
        return scopes.project;
    }

    @Override
    public Scope scope(String className) {
        return scopesByName.computeIfAbsent(className, name -> scopes.of(name.replace('.', '/')));
    }

    @Override
    public Scope adopt(String className) {
        if (scopes.isApplicationElsewhere(className.replace('.', '/'))) {
            scopesByName.put(className, Scope.APPLICATION);
        }
        return RewriterOwner.super.adopt(className);
    }

    private Class<?> load(String name) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            if (loaded == null) {
                loaded = switch (Origin.of(name)) {
                    case PLATFORM_FIRST -> fromFirst(name, ClassLoader.getPlatformClassLoader());
                    case PARENT_FIRST -> fromFirst(name, shared);
                    case REDEFINED -> redefine(name);
                    case CLASS_PATH_ONLY -> findClass(name);
                    case CLASS_PATH_FIRST -> fromClassPathFirst(name);
                };
            }
            return loaded;
        }
    }

    private Class<?> fromFirst(String name, ClassLoader first) throws ClassNotFoundException {
        try {
            return first.loadClass(name);
        } catch (ClassNotFoundException e) {
            return findClass(name);
        }
    }

    private Class<?> fromClassPathFirst(String name) throws ClassNotFoundException {
        Class<?> defined = define(name);
        if (defined != null) {
            return defined;
        }
        return name.startsWith(LOGGING) ? redefine(name) : fallback.loadClass(name);
    }

    private Class<?> redefine(String name) throws ClassNotFoundException {
        byte[] bytes = parentBytes(resourceOf(name));
        if (bytes == null) {
            throw new ClassNotFoundException(name);
        }
        if (name.equals(LOGGING + "LoggerFactory")) {
            return define(name, classes.ofParent(name, bytes));
        }
        return defineClass(name, bytes, 0, bytes.length);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        Class<?> found = define(name);
        if (found == null) {
            throw new ClassNotFoundException(name);
        }
        return found;
    }

    /** Defines a class from the classpath. Returns null if there is none. */
    private Class<?> define(String name) {
        classPath.requireOpen(name);
        TargetClasses.Definition found = classes.find(name);
        return found == null ? null : define(name, found);
    }

    private Class<?> define(String name, TargetClasses.Definition definition) {
        ClassPathEntry source = definition.source();
        ProtectionDomain domain = source == null ? null : domains.computeIfAbsent(source.path(), this::domainOf);
        if (source != null && name.contains(".")) {
            definePackage(name.substring(0, name.lastIndexOf('.')), source);
        }
        Class<?> defined = defineClass(name, definition.bytes(), 0, definition.bytes().length, domain);
        IdentityHashes.assignByName(defined);
        if (source != null) {
            code.defined(defined, source);
        }
        return defined;
    }

    /** Gives a package the attributes of its jar, from which libraries read their own versions. */
    private void definePackage(String name, ClassPathEntry source) {
        try {
            if (getDefinedPackage(name) == null) {
                Function<Name, String> manifest = source::manifestAttribute;
                definePackage(name, manifest.apply(Name.SPECIFICATION_TITLE),
                        manifest.apply(Name.SPECIFICATION_VERSION), manifest.apply(Name.SPECIFICATION_VENDOR),
                        manifest.apply(Name.IMPLEMENTATION_TITLE), manifest.apply(Name.IMPLEMENTATION_VERSION),
                        manifest.apply(Name.IMPLEMENTATION_VENDOR), null);
            }
        } catch (IllegalArgumentException duplicate) {
            // Another worker has just defined the package.
        }
    }

    private ProtectionDomain domainOf(Path source) {
        return new ProtectionDomain(new CodeSource(Resources.url(source.toUri()), (Certificate[]) null), null);
    }

    /**
     * Returns the unwoven bytes of a class from wherever it would be loaded, or null if there is none.
     *
     * @param internalName the internal name
     */
    private byte[] classBytes(String internalName) {
        String resource = internalName + ".class";
        Origin origin = Origin.of(internalName.replace('/', '.'));
        byte[] first = origin.prefersClassPath() ? classPath.read(resource) : parentBytes(resource);
        if (first != null) {
            return first;
        }
        return switch (origin) {
            case CLASS_PATH_ONLY, REDEFINED -> null;
            case CLASS_PATH_FIRST -> parentBytes(resource);
            case PLATFORM_FIRST, PARENT_FIRST -> classPath.read(resource);
        };
    }

    private byte[] parentBytes(String resource) {
        return Resources.bytes(getParent(), resource);
    }

    @Override
    public URL getResource(String name) {
        URL own = Unsimulated.call(() -> findResource(name));
        return own != null || Origin.isLibraryResource(name) ? own : fallback.getResource(name);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        if (!name.equals(JarFile.MANIFEST_NAME)) {
            return Collections.enumeration(urls(name));
        }
        if (manifests == null) {
            manifests = urls(name);
        }
        return Collections.enumeration(manifests);
    }

    private List<URL> urls(String name) throws IOException {
        List<URL> urls = new ArrayList<>(Unsimulated.call(() -> classPath.urls(name)));
        if (!Origin.isLibraryResource(name)) {
            urls.addAll(Collections.list(fallback.getResources(name)));
        }
        return urls;
    }

    @Override
    protected URL findResource(String name) {
        ClassPathEntry entry = classPath.find(name);
        return entry == null ? null : entry.url(name);
    }

    static String resourceOf(String className) {
        return className.replace('.', '/') + ".class";
    }
}
