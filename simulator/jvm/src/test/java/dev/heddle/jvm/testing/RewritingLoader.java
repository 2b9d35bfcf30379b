package dev.heddle.jvm.testing;

import dev.heddle.harness.support.library.ProjectSettings;
import dev.heddle.jvm.agent.Agent;
import dev.heddle.jvm.lines.BranchProbes;
import dev.heddle.jvm.rewriting.ClassRewriter;
import dev.heddle.jvm.rewriting.Classes;
import dev.heddle.jvm.rewriting.RewriterOwner;
import dev.heddle.jvm.rewriting.Scope;
import dev.heddle.jvm.statics.IdentityHashes;
import dev.heddle.jvm.thread.Unsimulated;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;

/** A class loader that rewrites one package as an application, and another as its library. */
public final class RewritingLoader extends ClassLoader implements RewriterOwner {
    private static final String PACKAGE = "dev/heddle/programs/";
    private static final String LIBRARY = "com/example/library/";

    private final Map<String, byte[]> generated;
    private final ClassRewriter rewriter;

    /** @param generated more classes of the application, by their names with slashes */
    public RewritingLoader(Map<String, byte[]> generated) {
        super(RewritingLoader.class.getClassLoader());
        this.generated = generated;
        Agent.install();
        rewriter = new ClassRewriter(Agent.HANDLERS, new Classes(this::bytes, this::scope));
    }

    @Override
    public ClassRewriter rewriter() {
        return rewriter;
    }

    @Override
    public String classPath() {
        return PACKAGE;
    }

    @Override
    public ProjectSettings settings() {
        return ProjectSettings.DEFAULT;
    }

    @Override
    public Scope scope(String className) {
        String name = className.replace('.', '/');
        if (name.startsWith(LIBRARY)) {
            return Scope.LIBRARY;
        }
        return name.startsWith(PACKAGE) || generated.containsKey(name) ? Scope.APPLICATION : Scope.JDK;
    }

    private byte[] bytes(String name) {
        try (InputStream in = getResourceAsStream(name + ".class")) {
            return in == null ? generated.get(name) : in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        Class<?> own = Unsimulated.call(() -> define(name));
        return own != null ? own : getParent().loadClass(name);
    }

    private Class<?> define(String name) {
        Class<?> loaded = findLoadedClass(name);
        if (loaded == null && scope(name.replace('.', '/')) != Scope.JDK) {
            byte[] bytes = rewriter.rewrite(BranchProbes.addTo(bytes(name.replace('.', '/'))));
            loaded = defineClass(name, bytes, 0, bytes.length);
            IdentityHashes.assignByName(loaded);
            BranchProbes.of(loaded);
        }
        return loaded;
    }
}
