package dev.heddle.jvm.thread;

/** The static initializer of a class, while a {@link Carrier} runs it for one process. */
public interface ClassInitializer {
    /** Records that the initializer has read process-specific state. */
    void markAsDependentOnProcess();

    /** Returns 64 random bits that do not depend on when the class is first used. */
    long draw();

    /**
     * Returns an identity hash that is the same in every process, so that the class's static values can still be
     * treated as constants.
     */
    long nextHash(String className);
}
