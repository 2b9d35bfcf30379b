package dev.heddle.system.suite;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A thread that died or stayed blocked in one execution, although the test that started it passed.
 *
 * @param origin the calls that started the thread. Unlike its name, they identify it in other executions.
 * @param failure the description, whose type is the id of a {@link Type}
 */
public record ThreadProblem(String test, String origin, TestFailure failure) {
    /** The id of the invariant that such a thread violates. */
    static final String INVARIANT = "threads-finish";

    /** The types of problem. An earlier type often causes a later one. */
    public enum Type {
        /** No handler received the exception that terminated the thread. */
        DIED,
        /** The thread waits in a cycle of threads, or for a lock whose owner has ended. */
        DEADLOCKED,
        /** The thread waits without a timeout, which may be intended. */
        BLOCKED;

        public String id() {
            return "thread-" + name().toLowerCase(Locale.ROOT);
        }

        static Optional<Type> of(String id) {
            return Stream.of(values()).filter(type -> type.id().equals(id)).findAny();
        }
    }

    public Type type() {
        return Type.of(failure.type()).orElseThrow();
    }

    /** Returns the check that fails if an execution has this problem. */
    public TestCheck check() {
        return new TestCheck(test, failure.signature());
    }
}
