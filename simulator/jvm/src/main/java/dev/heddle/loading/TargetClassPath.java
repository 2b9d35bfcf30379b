package dev.heddle.loading;

import dev.heddle.harness.invariant.coverage.CodeUnderTest;
import dev.heddle.harness.support.library.SpecialCase;
import dev.heddle.harness.world.error.MissingClass;
import dev.heddle.jvm.agent.Agent;
import dev.heddle.jvm.lang.Instructions;
import dev.heddle.jvm.rewriting.Scope;
import dev.heddle.jvm.thread.Unsimulated;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The classes under test, loaded so that every join point in them is woven.
 *
 * <p>The library under test is the Akka or Pekko on the classpath, or the bundled Akka if the application uses it and
 * the classpath lacks it. There may be none. The library, Scala and Heddle's adapter are defined by the target's
 * loader. Shared classes, such as the engine, are always the parent's.
 */
public final class TargetClassPath implements AutoCloseable {

    private final ClassPath classPath;
    private final Library library;
    private final TargetClassLoader loader;

    private TargetClassPath(ClassPath classPath, Purpose purpose, ClassLoader parent, Path cache) {
        this.classPath = classPath;
        this.library = Library.on(classPath);
        for (String needed : List.of("scala.Option", "com.typesafe.config.Config")) {
            if (library != null && classPath.find(TargetClassLoader.resourceOf(needed)) == null) {
                throw new LoadingException(missing(library.title, new NoClassDefFoundError(needed)));
            }
        }
        try {
            Agent.install();
        } catch (IllegalStateException e) {
            throw new LoadingException(e.getMessage(), e);
        }
        this.loader = new TargetClassLoader(classPath, purpose, parent, cache);
        classPath.openedPackages().forEach(name -> Agent.open(name, loader));
    }

    /**
     * Opens a classpath.
     *
     * @param classPath the user's directories and jars, including dependencies
     * @param parent the loader of Heddle's own classes
     * @throws LoadingException if an entry is missing or unreadable, or the library's version is not supported
     */
    public static TargetClassPath open(List<Path> classPath, ClassLoader parent) {
        return open(classPath, parent, CacheDirectory.ofUser());
    }

    /**
     * Opens a classpath.
     *
     * @param cache the directory for woven classes, or null to disable caching
     */
    static TargetClassPath open(List<Path> classPath, ClassLoader parent, Path cache) {
        return open(classPath, Purpose.SCENARIO, parent, cache);
    }

    /**
     * Returns the classpath of one of a scenario's programs. It is opened once, and closed with the scenario's. Must
     * be called outside of any simulation.
     *
     * @param scenario the {@link #loader} of the scenario's classpath
     * @param server true if none of the classes belongs to the application
     * @throws LoadingException if the classpath cannot be opened
     */
    public static TargetClassPath ofProgram(
            ClassLoader scenario, List<Path> classPath, String mainClass, boolean server) {
        TargetClassLoader owner = (TargetClassLoader) scenario;
        Purpose purpose = new Purpose(scenario, mainClass, server);
        return owner.programs.computeIfAbsent(List.of(classPath, purpose), unknown -> {
            TargetClassPath opened = open(classPath, purpose, owner.getParent(), owner.cache);
            if (!server) {
                owner.code.include(opened.loader.code);
            }
            return opened;
        });
    }

    private static TargetClassPath open(List<Path> classPath, Purpose purpose, ClassLoader parent, Path cache) {
        ClassPath opened = ClassPath.open(classPath);
        try {
            if (Library.on(opened) == null) {
                List<Path> nested = BundledJars.libraryNestedIn(opened);
                boolean bundled = nested.isEmpty() && Library.AKKA.isUsedBy(opened);
                opened = opened.followedBy(bundled ? BundledJars.unpack(BundledJars.AKKA) : nested);
            }
            // Woven code needs AspectJ's runtime. If the application has its own, that copy takes precedence.
            opened = opened.followedBy(List.of(BundledJars.file(WeaverLoader.DIRECTORY + "aspectjrt.jar")));
            return new TargetClassPath(opened, purpose, parent, cache);
        } catch (RuntimeException | Error e) {
            opened.close();
            throw e;
        }
    }

    /** Returns the entries of a classpath in the notation of the {@code java} command: {@code a.jar:classes:lib/*}. */
    public static List<Path> parseClassPath(String text) {
        List<Path> paths = new ArrayList<>();
        for (String item : text.split(Pattern.quote(File.pathSeparator))) {
            if (item.equals("*") || item.endsWith("/*") || item.endsWith(File.separator + "*")) {
                paths.addAll(jarsIn(Path.of(item.substring(0, item.length() - 1))));
            } else if (!item.isBlank()) {
                paths.add(Path.of(item));
            }
        }
        return paths;
    }

    /**
     * Checks that each entry is a directory or a jar.
     *
     * @param source the origin of the entries, such as an option, used as the prefix of error messages
     * @throws LoadingException if an entry is missing, or neither a directory nor a jar
     */
    public static void requireUsable(List<Path> entries, String source) {
        entries.forEach(entry -> ClassPath.requireUsable(entry, source));
    }

    /** Returns true if Pekko is under test on a classpath. */
    public static boolean hasPekko(List<Path> entries) {
        return Library.on(entries) == Library.PEKKO;
    }

    /**
     * Sets the listener for the one-time notice that a new classpath is about to be woven, which takes several seconds.
     */
    public static void beforeWeaving(Consumer<String> notes) {
        TargetClasses.BEFORE_WEAVING.set(() -> notes.accept("preparing a new classpath; later runs will start faster"));
    }

    private static List<Path> jarsIn(Path directory) {
        List<Path> jars = new ArrayList<>();
        try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, "*.jar")) {
            found.forEach(jars::add);
        } catch (IOException e) {
            throw new LoadingException(
                    "classpath: cannot list the jars in '" + directory + File.separator + "*'; correct the directory",
                    e);
        }
        jars.sort(null);
        return jars;
    }

    /**
     * Returns the class with this dotted name.
     *
     * @throws LoadingException if there is no such class (the message suggests similar names), or if it cannot be
     *     linked
     */
    public Class<?> load(String name) {
        if (name.indexOf('/') >= 0) {
            throw new LoadingException("'" + name + "' is not a class name; did you mean "
                    + name.replaceFirst("\\.(class|java)$", "").replace('/', '.') + "?");
        }
        try {
            return loader.loadClass(name);
        } catch (ClassNotFoundException e) {
            throw new LoadingException(NearestNames.explain(name, classPath), e);
        } catch (NoClassDefFoundError e) {
            throw new LoadingException(missing(name, e), e);
        }
    }

    /** Returns a one-line message about a missing class that another class needs, with the fix. */
    public String missing(String needing, NoClassDefFoundError e) {
        String missing = MissingClass.of(e).orElse(e.getMessage());
        boolean ofLibrary = library != null && SpecialCase.ACTOR_RUNTIME.appliesTo(missing);
        return MissingClass.explain(needing, missing) + (ofLibrary
                ? " (mvn dependency:copy-dependencies collects all jars that " + library.title + " needs)"
                : "");
    }

    /** Returns true if a class, given its dotted name, belongs to the application; see {@link Scopes}. */
    public boolean isApplication(String className) {
        return Unsimulated.call(() -> loader.scope(className) == Scope.APPLICATION);
    }

    /**
     * Returns true if another scenario can use these classes. Returns false if a thread is running a simulation with
     * them (for example, in a hung handler), if a class is broken, or if the application has static state that
     * outlives an execution.
     */
    public boolean isReusable() {
        return Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getContextClassLoader() == loader)
                && loader.programs.values().stream().allMatch(TargetClassPath::isReusable)
                && !Instructions.hasBrokenClass(loader)
                && loader.code.application.stream().noneMatch(LastingState::isIn);
    }

    /** Returns the sorted, dotted names of the classes in a directory or jar. */
    public static List<String> classNames(Path entry) {
        try (ClassPathEntry opened = ClassPathEntry.open(entry)) {
            return opened.classes().map(ClassPath::className).sorted().toList();
        }
    }

    /** Returns a warning if the library is newer than the versions that Heddle is tested with. */
    public Optional<String> remark() {
        return library == null ? Optional.empty() : library.remark(classPath);
    }

    /** Returns one of Heddle's adapter classes by its simple name, or empty if there is no actor library. */
    public Optional<Class<?>> adapter(String simpleName) {
        return Optional.ofNullable(library).map(own -> load(own.adapter(simpleName)));
    }

    /** Returns the loader of the classes under test, for a thread's context or an actor system. */
    public ClassLoader loader() {
        return loader;
    }

    /** Starts to record the {@link #code} that a scenario reaches. */
    public void beginScenario(String name) {
        loader.code.beginScenario(name);
    }

    public CodeUnderTest code() {
        return loader.code;
    }

    /** Returns the code of the classpath that defined a class, or empty if another loader defined it. */
    public static Optional<CodeUnderTest> codeOf(Class<?> type) {
        return type.getClassLoader() instanceof TargetClassLoader own ? Optional.of(own.code) : Optional.empty();
    }

    /** Returns true if a loader's classpath contains its own SLF4J backend, such as Logback. */
    public static boolean hasLoggingBackend(ClassLoader loader) {
        return loader instanceof TargetClassLoader target && target.scopes.hasLoggingBackend;
    }

    /** Closes the jars. Classes that are not loaded yet cannot be loaded afterwards. */
    @Override
    public void close() {
        loader.programs.values().forEach(TargetClassPath::close);
        classPath.close();
    }
}
