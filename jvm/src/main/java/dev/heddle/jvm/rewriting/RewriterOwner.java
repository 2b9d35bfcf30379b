package dev.heddle.jvm.rewriting;

import dev.heddle.harness.library.ProjectSettings;

/** A class loader that rewrites its classes. Its rewriter also serves the classes that libraries generate in it. */
public interface RewriterOwner {
    ClassRewriter rewriter();

    ProjectSettings settings();

    /** Returns the scope of a class that is named with dots. */
    Scope scope(String className);

    /** Returns the loader's directories and jars, in the form of the property {@code java.class.path}. */
    String classPath();
}
