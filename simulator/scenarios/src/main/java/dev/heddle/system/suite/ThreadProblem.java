package dev.heddle.system.suite;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * A symptom in one execution, and the test that has caused it but has passed.
 *
 * @param origin the calls that started a waiting thread, which identify it in other executions; otherwise empty
 */
public record ThreadProblem(String test, String origin, Symptom symptom) {
    /** The id of the invariant that such a problem violates. */
    static final String INVARIANT = "threads-finish";

    /** The types of problem. */
    public enum Type {
        /** No handler received the exception that terminated the thread. */
        DIED("thread-died", "a thread that dies"),
        /** An exception stays in a future that nothing reads. */
        UNREAD("unread-future", "an exception in an unread future"),
        /** The thread waits in a cycle of threads, or for a lock whose owner has ended. */
        DEADLOCKED("thread-deadlocked", "a thread that stays blocked"),
        /** The thread waits without a timeout. */
        BLOCKED("thread-blocked", "a thread that stays blocked"),
        /** Two threads have a data race that a correct test might have. */
        RACED("data-race", "a data race");

        private final String id;
        private final String words;

        Type(String id, String words) {
            this.id = id;
            this.words = words;
        }

        public String id() {
            return id;
        }

        String words() {
            return words;
        }

        public static Optional<Type> of(String id) {
            return Stream.of(values()).filter(type -> type.id.equals(id)).findAny();
        }
    }

    public TestFailure failure() {
        return symptom.failure();
    }

    /** Returns the check that fails if an execution has this problem. */
    public TestCheck check() {
        return new TestCheck(test, symptom.id());
    }

    /** Returns true if this problem fails a check. Older schedules name only the type and the line of their problem. */
    public boolean fails(TestCheck check) {
        return check.equals(check()) || check.problem().equals(failure().signature());
    }
}
