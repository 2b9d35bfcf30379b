package dev.heddle.jvm.rewriting;

import dev.heddle.harness.support.library.ProjectSettings;

/** A class loader that rewrites its classes. Its rewriter also handles the classes that libraries generate in it. */
public interface RewriterOwner {
    ClassRewriter rewriter();

    ProjectSettings settings();

    /** Returns the scope of a class by its dotted name. */
    Scope scope(String className);

    /** Returns the loader's directories and jars, in the format of the {@code java.class.path} property. */
    String classPath();
}
