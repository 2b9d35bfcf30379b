package dev.heddle.harness.log;

/**
 * A fact about a step that only its explanation needs. Taking notes is slow, so searches and traces do without them.
 *
 * @param clause an action without its actor, such as {@code closes its connection with n2}, unless the kind says
 *     otherwise
 * @param about the id of the thing that the note is about, as the kind defines it, or an empty string
 */
public record Note(Kind kind, Clause clause, String about, Site site) {
    /** The id of the value that changes if a group gives a node other partitions. */
    public static final String ASSIGNMENT = "<assignment>";

    /** The id of the version of the application that a process starts. */
    public static final String VERSION = "<version>";

    /** The prefix of the id of a database table. */
    public static final String TABLE = "<table>";

    /** The kinds of note. If a step has too many for one sentence, those that come first here are kept. */
    public enum Kind {
        /** A message or data that is lost. */
        LOSS,
        /** A change of a value that a node shows, or that a property reads. The note is about the value's name. */
        CHANGE,
        /** An action that is worth telling even if a library does it, such as closing a connection. */
        EVENT,
        /** Any other action. The note is about the file or actor that it concerns, if there is one. */
        ACTION,
        /** An access to the variable that the note is about. */
        WRITE,
        READ,
        /** A new message, timer or task. The clause is a timer's delay in nanoseconds. */
        CREATION,
        /** A line of the log, which is the clause. The note is about its level. */
        LOG,
        WAIT,
        /** The start or the end of a handler. The note is about the actor that runs from then on. */
        ACTOR,
        /** A line of the application that has run. */
        LINE,
        /** A read of a duration in the configuration. The clause is its nanoseconds; the note is about its path. */
        SETTING,
        /** Like {@link #SETTING}, for a duration that has its default value. */
        DEFAULT_SETTING,
        /** The loss of the request or answer that the step was to deliver between a node and a service. */
        FAILED_CALL,
        /** The origin of an exception that no code has handled. */
        THROW,
        /** An exception that may fail a test. The clause is the kind of that violation. */
        FAILURE
    }

    /**
     * A source location in the application's code.
     *
     * @param place the file and the line, such as {@code Cart.java:41}, or an empty string
     * @param callee the name of the method that the line has called, or an empty string
     */
    public record Site(String place, String callee) {
        public static final Site NONE = new Site("", "");
    }

    public String place() {
        return site.place;
    }

    /** Returns the value of a note whose clause is only a value. */
    public String value() {
        return (String) clause.arguments().get(0);
    }

    /** Returns the duration of a setting, or the delay of a new timer. */
    public long nanos() {
        return (Long) clause.arguments().get(0);
    }
}
