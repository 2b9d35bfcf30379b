package dev.heddle.loading;

import dev.heddle.jvm.agent.Agent;
import dev.heddle.jvm.rewriting.ClassRewriter;
import dev.heddle.jvm.rewriting.Classes;
import dev.heddle.jvm.rewriting.Scope;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Prepares the classes under test: weaves the few that the aspects advise, and rewrites all for the simulated JVM. */
final class ClassWeaver {
    private final Aspects aspects;
    private final Function<String, byte[]> classBytes;
    private final BiConsumer<String, byte[]> generated;
    final ClassRewriter rewriter;
    private BiFunction<String, byte[], byte[]> weaver;

    /**
     * @param classBytes returns the original bytes of a class by its name with slashes, or null
     * @param scopes returns the scope of a class by its name with slashes
     * @param generated receives the classes that weaving adds, by name with dots
     */
    ClassWeaver(
            Aspects aspects, Function<String, byte[]> classBytes, Function<String, Scope> scopes,
            BiConsumer<String, byte[]> generated) {
        this.aspects = aspects;
        this.classBytes = classBytes;
        this.generated = generated;
        rewriter = new ClassRewriter(Agent.HANDLERS, new Classes(classBytes, scopes));
    }

    /** Returns the woven bytes, or null. The weaver is slow to start, so it starts on demand. */
    private synchronized byte[] weave(String name, byte[] bytes) {
        weaver = weaver == null ? WeaverLoader.newWeaver(aspects.names(), classBytes, generated) : weaver;
        try {
            return weaver.apply(name, bytes);
        } catch (RuntimeException e) {
            throw new LoadingException("cannot weave " + name + ": " + e.getMessage()
                    + "; leave its jar off the class path if the test does not need it, or report this", e);
        }
    }

    /**
     * Returns the bytes to define a class with.
     *
     * @param name the name with dots
     * @param source the jar or folder that holds the class, for messages
     */
    byte[] prepare(String name, Object source, byte[] bytes) {
        int needed = ClassFile.javaVersion(bytes);
        if (needed > Runtime.version().feature()) {
            throw new LoadingException(name + " in " + source + " was compiled for Java " + needed
                    + ", but this is Java " + Runtime.version().feature() + "; run Heddle with JAVA_HOME set to a JDK "
                    + needed + " or newer, or compile with --release " + Runtime.version().feature());
        }
        if (Origin.isHeddle(name)) {
            return bytes;
        }
        boolean advised = aspects.joinPoints().occurIn(name.replace('.', '/'), bytes);
        byte[] woven = advised ? weave(name, bytes) : null;
        try {
            return rewriter.rewrite(woven == null ? bytes : woven);
        } catch (IllegalArgumentException e) {
            throw new LoadingException(name + " in " + source + " is not a valid class file"
                    + (e.getMessage() == null ? "" : " (" + e.getMessage() + ")") + "; build it again", e);
        }
    }
}
