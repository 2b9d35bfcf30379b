package dev.heddle.jvm.rewriting;

import dev.heddle.harness.support.library.ProjectSettings;

/** A class loader that rewrites its classes. Its rewriter also handles the classes that libraries generate in it. */
public interface RewriterOwner {
    /** Returns the loader itself, the owner of a {@link CustomLoader}, or null if its classes are not rewritten. */
    static RewriterOwner of(ClassLoader loader) {
        if (loader instanceof RewriterOwner owner) {
            return owner;
        }
        CustomLoader custom = CustomLoader.of(loader);
        return custom == null ? null : custom.owner();
    }

    ClassRewriter rewriter();

    ProjectSettings settings();

    /** Returns the scope of a class by its dotted name. */
    Scope scope(String className);

    /** Returns the scope of a {@link CustomLoader}'s class, which {@link #scope} also returns from now on. */
    default Scope adopt(String className) {
        return scope(className) == Scope.APPLICATION ? Scope.APPLICATION : Scope.LIBRARY;
    }

    /** Returns the loader's directories and jars, in the format of the {@code java.class.path} property. */
    String classPath();
}
