package dev.heddle.jvm.rewriting;

/** A class loader that rewrites its classes. Its rewriter also serves the classes that libraries generate in it. */
public interface RewriterOwner {
    ClassRewriter rewriter();

    /** Returns the loader's folders and jars, in the form of the property {@code java.class.path}. */
    String classPath();
}
