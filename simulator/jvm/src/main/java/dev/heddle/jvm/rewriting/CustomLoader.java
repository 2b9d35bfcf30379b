package dev.heddle.jvm.rewriting;

import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import org.objectweb.asm.ClassReader;

/**
 * A class loader that the application has created, such as that of a launcher or a plugin. Its classes are rewritten
 * like those on the classpath, but again for each process. All methods must be called outside of any simulation.
 */
public final class CustomLoader {
    private static final Map<ClassLoader, CustomLoader> ALL = Collections.synchronizedMap(new WeakHashMap<>());

    /** The loader itself. The reference is weak, so that the classes of an ended process can be unloaded. */
    private final Reference<ClassLoader> loader;
    private final RewriterOwner owner;
    /** The scopes of the classes that have been defined or looked up, by internal name. */
    private final Map<String, Scope> scopes = new ConcurrentHashMap<>();
    private final Classes classes = new Classes(this::find, this::scope);
    private final ClassRewriter rewriter;

    private CustomLoader(ClassLoader loader, RewriterOwner owner) {
        this.loader = new WeakReference<>(loader);
        this.owner = owner;
        rewriter = owner.rewriter().forCustomLoader(classes);
    }

    /**
     * Has the classes that a loader defines from now on rewritten.
     *
     * @param owner the loader of the classpath whose code has created the loader
     */
    public static void register(ClassLoader loader, RewriterOwner owner) {
        ALL.computeIfAbsent(loader, unknown -> new CustomLoader(loader, owner));
    }

    /** Returns the registration of a loader, or null. */
    public static CustomLoader of(ClassLoader loader) {
        return ALL.get(loader);
    }

    RewriterOwner owner() {
        return owner;
    }

    /**
     * Returns the rewritten bytes of a class that the loader is about to define.
     *
     * @throws IllegalArgumentException if the bytes are not a class file, or the class would become too large
     */
    public byte[] rewrite(byte[] bytes) {
        String name = Code.read(bytes, ClassReader.SKIP_CODE).name;
        scopes.put(name, owner.adopt(name.replace('/', '.')));
        classes.add(name, bytes);
        return rewriter.rewrite(bytes);
    }

    private Scope scope(String name) {
        Scope known = scopes.get(name);
        if (known != null) {
            return known;
        }
        Scope scope = owner.scope(name.replace('/', '.'));
        if (scope == Scope.RUNTIME && isOnlyInLoader(name)) {
            scope = owner.adopt(name.replace('/', '.'));
        }
        scopes.put(name, scope);
        return scope;
    }

    private boolean isOnlyInLoader(String name) {
        return owner.rewriter().classes.outline(name) == null && classes.outline(name) != null;
    }

    /** Returns the original bytes of a class, or null if the loader does not offer them as a resource. */
    private byte[] find(String name) {
        try (InputStream in = loader.get().getResourceAsStream(name + ".class")) {
            return in == null ? null : in.readAllBytes();
        } catch (IOException unreadable) {
            return null;
        }
    }
}
