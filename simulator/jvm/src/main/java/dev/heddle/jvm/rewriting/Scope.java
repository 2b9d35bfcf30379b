package dev.heddle.jvm.rewriting;

/** The kinds of class under test. Each kind is rewritten more than the kind before it. */
public enum Scope {
    /** The JDK. Only calls and locks are intercepted. */
    JDK,
    /** A language runtime or a tool. It is initialized once, and all processes share its static fields. */
    RUNTIME,
    /**
     * The actor library. It is treated like a runtime, but the application can be preempted before each call to the
     * library.
     */
    FRAMEWORK,
    /**
     * A library that the application uses. Each process has its own copy of the library's static fields, and no library
     * code runs after a crash.
     */
    LIBRARY,
    /** The application itself, which can be preempted. */
    APPLICATION
}
