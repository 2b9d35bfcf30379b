package dev.heddle.system.suite;

/**
 * The subject of a counterexample: a test's own result, or the absence of one {@link ThreadProblem}. Replays and the
 * pipeline accept its {@link #name} in place of a test name, and so treat a warning like a failure.
 *
 * @param problem the {@linkplain Symptom#id id of a symptom}; empty for the test's own result
 */
public record TestCheck(String test, String problem) {
    private static final String SEPARATOR = "\0warning\0";

    /** Returns the check with the given {@link #name}. */
    public static TestCheck named(String name) {
        int end = name.lastIndexOf(SEPARATOR);
        return end < 0
                ? new TestCheck(name, "")
                : new TestCheck(name.substring(0, end), name.substring(end + SEPARATOR.length()));
    }

    /** Returns a key that is not meant for output. For a test's own result, it is the name of the test. */
    public String name() {
        return isWarning() ? test + SEPARATOR + problem : test;
    }

    public boolean isWarning() {
        return !problem.isEmpty();
    }

    /** Returns true if the problem is a thread that is blocked or deadlocked. */
    public boolean isAboutWaiting() {
        return problem.startsWith(ThreadProblem.Type.BLOCKED.id())
                || problem.startsWith(ThreadProblem.Type.DEADLOCKED.id());
    }
}
