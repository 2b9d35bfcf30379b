package dev.heddle.harness.schedule.event;

/**
 * The kinds of task that Heddle creates, with their labels in schedules. A label is part of the schedule format, so
 * changing one invalidates saved schedules. Explanations use their own wording for each kind.
 */
public enum TaskKind {
    /** The start of an actor or a thread. */
    START("start"),
    RESTART("restart"),
    DEATH_WATCH("death-watch"),
    SUPERVISION("supervision"),
    /** A task that was submitted to a pool. */
    FUTURE("Future"),
    /** The continuation of a thread after a wait. */
    RESUME("resume"),
    /** The continuation of preempted code. The label includes the source location. */
    RESUME_AT("resume at "),
    /** The completion of an asynchronous call to a fake. The label includes the call. */
    CALLBACK("callback of "),
    /** A SQL statement in transit to a database, or its result. The label includes a summary of the statement. */
    SQL("sql "),
    SQL_RESULT("result of "),
    /** A write to a journal. The label includes the data. */
    PERSIST("persist "),
    /** Any other task. Its label has no fixed prefix. */
    OTHER("");

    private static final TaskKind[] ALL = values();

    private final String keyword;

    TaskKind(String keyword) {
        this.keyword = keyword;
    }

    /** Returns the task kind for the given label. */
    static TaskKind of(String label) {
        for (TaskKind kind : ALL) {
            if (kind.keyword.endsWith(" ") ? label.startsWith(kind.keyword) : label.equals(kind.keyword)) {
                return kind;
            }
        }
        return OTHER;
    }

    /** Returns the label for this kind of task, without any details. */
    public String label() {
        return keyword;
    }

    public String label(String subject) {
        return keyword + subject;
    }

    /** Extracts the variable part, such as a source location, from a label of this kind. */
    public String subject(String label) {
        return label.substring(keyword.length());
    }
}
