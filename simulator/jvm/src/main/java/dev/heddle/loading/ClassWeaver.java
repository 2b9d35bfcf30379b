package dev.heddle.loading;

import dev.heddle.jvm.agent.Agent;
import dev.heddle.jvm.lines.BranchProbes;
import dev.heddle.jvm.rewriting.ClassRewriter;
import dev.heddle.jvm.rewriting.Classes;
import dev.heddle.jvm.rewriting.Scope;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The weaver for the classes under test. It weaves the few that the aspects advise, and rewrites all of them for the
 * simulated JVM. It records which other classes are looked up for each class. Thread-safe.
 */
final class ClassWeaver {
    private final Aspects aspects;
    private final Function<String, byte[]> classBytes;
    private final Function<String, Scope> scopes;
    private final Classes classes;
    private final Fingerprints fingerprints;
    private final Map<Object, SourceWeaver> bySource = new ConcurrentHashMap<>();
    final ClassRewriter rewriter;

    /**
     * AspectJ's weaver for one jar or directory. AspectJ asks for each type only once, so a woven class must count as
     * depending on all types that its weaver has asked for so far. If jars shared a weaver, the classes of one jar
     * would depend on unrelated jars.
     */
    private final class SourceWeaver {
        private final Set<String> lookedUp = new HashSet<>();
        private final Map<String, byte[]> generated = new HashMap<>();
        private final BiFunction<String, byte[], byte[]> weaver = WeaverLoader.newWeaver(aspects.names(), name -> {
            lookedUp.add(name);
            return classBytes.apply(name);
        }, generated::put);

        /** Adds the woven class and the classes generated for it to the results, and extends its dependencies. */
        synchronized void weave(String name, Map<String, byte[]> results, Set<String> dependencies) {
            // The weaver caches this class too, and will not look it up again.
            lookedUp.add(name.replace('.', '/'));
            generated.clear();
            try {
                byte[] woven = weaver.apply(name, results.get(name));
                if (woven != null) {
                    results.put(name, woven);
                }
            } catch (RuntimeException e) {
                throw new LoadingException("cannot weave " + name + ": " + e.getMessage()
                        + "; leave its jar off the classpath if the test does not need it, or report this", e);
            }
            results.putAll(generated);
            dependencies.addAll(lookedUp);
        }
    }

    /**
     * @param classBytes returns the original bytes of a class by internal name, or null
     * @param scopes returns the scope of a class by internal name
     */
    ClassWeaver(
            Aspects aspects, Function<String, byte[]> classBytes, Function<String, Scope> scopes,
            Fingerprints fingerprints) {
        this.aspects = aspects;
        this.classBytes = classBytes;
        this.scopes = scopes;
        this.fingerprints = fingerprints;
        classes = new Classes(classBytes, scopes);
        rewriter = new ClassRewriter(Agent.HANDLERS, classes);
    }

    /**
     * Weaves and rewrites a class.
     *
     * @param name the dotted name
     * @param source the jar or directory that holds the class
     */
    WovenClass prepare(String name, Object source, byte[] bytes) {
        int needed = ClassFile.javaVersion(bytes);
        if (needed > Runtime.version().feature()) {
            throw new LoadingException(name + " in " + source + " was compiled for Java " + needed
                    + ", but this is Java " + Runtime.version().feature() + "; run Heddle with JAVA_HOME set to a JDK "
                    + needed + " or newer, or compile with --release " + Runtime.version().feature());
        }
        String internalName = name.replace('.', '/');
        Map<String, byte[]> results = new TreeMap<>(Map.of(name, bytes));
        Set<String> lookedUp = new HashSet<>(Set.of(internalName));
        if (!Origin.isHeddle(name)) {
            if (scopes.apply(internalName) == Scope.APPLICATION) {
                results.put(name, BranchProbes.addTo(bytes));
            }
            if (aspects.joinPoints().occurIn(internalName, bytes)) {
                // A weaver is slow to start, so it starts on demand.
                bySource.computeIfAbsent(source, unknown -> new SourceWeaver()).weave(name, results, lookedUp);
            }
            results.put(name, rewrite(name, source, results.get(name), lookedUp));
        }
        // Only the JDK has classes in java.*, and its version is part of the name of each archive.
        List<String> dependencies = lookedUp.stream().filter(other -> !other.startsWith("java/")).sorted().toList();
        return new WovenClass(name, dependencies, fingerprints.of(dependencies), results);
    }

    /**
     * Rewrites a class with a new rewriter, because a rewriter caches its results and would not repeat the class
     * lookups behind them.
     */
    private byte[] rewrite(String name, Object source, byte[] bytes, Set<String> lookedUp) {
        try {
            return new ClassRewriter(Agent.HANDLERS, classes.reportingTo(lookedUp::add)).rewrite(bytes);
        } catch (IllegalArgumentException e) {
            throw new LoadingException(name + " in " + source + " is not a valid class file"
                    + (e.getMessage() == null ? "" : " (" + e.getMessage() + ")") + "; rebuild it", e);
        }
    }
}
