package dev.heddle.jvm.rewriting;

/** A class loader that rewrites its classes. Its rewriter also serves the classes that libraries generate in it. */
public interface RewriterOwner {
    ClassRewriter rewriter();
}
