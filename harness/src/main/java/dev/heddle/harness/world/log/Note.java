package dev.heddle.harness.world.log;

import dev.heddle.harness.support.text.Clause;

/**
 * A detail of a step that is needed only for explanations. Taking notes is slow, so searches and traces skip them.
 *
 * @param clause an action without its actor, such as {@code closes its connection with n2}, unless the kind says
 *     otherwise
 * @param about the id of the note's subject, as defined by its kind, or an empty string
 */
public record Note(Kind kind, Clause clause, String about, Site site) {
    /** The id of the value that holds the partitions assigned to a node by its consumer group. */
    public static final String ASSIGNMENT = "<assignment>";

    /** The id of the application version that a process starts. */
    public static final String VERSION = "<version>";

    /** The id prefix for database tables. */
    public static final String TABLE = "<table>";

    /** The id prefix for thread-local variables. */
    public static final String THREAD_LOCAL = "<thread-local>";

    /** The id of the {@link Kind#LINE} note that marks the position of a reply to a client. */
    public static final String REPLY = "<reply>";

    /** The id of the {@link Kind#LINE} note for a preemption in a library. Its value names the library's methods. */
    public static final String LIBRARY_STACK = "<library-stack>";

    /**
     * The id prefix of a {@link Kind#LINE} note for a library's write to a file or a reported fact. Its arguments are
     * the action and the library's methods.
     */
    public static final String WRITER = "<writer>";

    /** The kinds of note, most important first. If a step has many notes, an explanation drops the least important. */
    public enum Kind {
        /** A message or data that is lost. */
        LOSS,
        /** A refusal or a cancellation: an error status, a dead connection, a cancelled timer. */
        SETBACK,
        /**
         * A change to a value that a node exposes, or that a property reads. The note's subject is the value's name.
         */
        CHANGE,
        /** An action that is worth reporting even if a library performs it, such as closing a connection. */
        EVENT,
        /** Any other action. The note's subject is the affected file or actor, if any. */
        ACTION,
        /** A write to a variable or a table, which is the note's subject. */
        WRITE,
        /** A read of a variable or a table, which is the note's subject. */
        READ,
        /** The creation of a message, timer or task. For a timer, the note's value is the delay in nanoseconds. */
        CREATION,
        /** A log line. The note's value is the message, and its subject is the log level. */
        LOG,
        /** A thread's wait, such as for a lock. */
        WAIT,
        /**
         * The start of something that should end, such as a request or a stay in a stash. The note's subject is a
         * unique id. Its clause is shown only if no {@link #COMPLETION} with that id follows.
         */
        EXPECTATION,
        /** The end of the {@link #EXPECTATION} with the same subject. */
        COMPLETION,
        /** The start or the end of a handler. The note's subject is the actor that runs from then on. */
        ACTOR,
        /** A mark that the step runs a task, which may have started earlier. It is set when the task waits or ends. */
        TASK,
        /** An executed line of application code. */
        LINE,
        /** A read of a configured duration. The note holds the setting's path and its value in nanoseconds. */
        SETTING,
        /** Like {@link #SETTING}, for a duration that has its default value. */
        DEFAULT_SETTING,
        /** The loss of the request or reply that the step would have delivered between a node and a service. */
        FAILED_CALL,
        /** The moment at which a database session has no open transaction. The note's subject is the session. */
        END_OF_TRANSACTION,
        /** The origin of an unhandled exception. */
        THROW,
        /** An exception that may fail a test. The note's value is the kind of the resulting violation. */
        FAILURE
    }

    /**
     * A source location in the application's code.
     *
     * @param location the file and the line, such as {@code Cart.java:41}, or an empty string
     * @param callee the name of the method that the line called, or an empty string. If an exception has no
     *     application line, this names the library methods that threw it.
     * @param caller the nearest calling line in another application file, or an empty string
     */
    public record Site(String location, String callee, String caller) {
        public static final Site NONE = new Site("", "");

        public Site(String location, String callee) {
            this(location, callee, "");
        }
    }

    public String location() {
        return site.location;
    }

    /** Returns the value of a note that holds a single value and no text. */
    public String value() {
        assert clause.arguments().get(0) instanceof String : "a note of the kind " + kind + " has no string value";
        return (String) clause.arguments().get(0);
    }

    /** Returns the duration of a setting, or the delay of a new timer. */
    public long nanos() {
        assert kind == Kind.CREATION || kind == Kind.SETTING || kind == Kind.DEFAULT_SETTING
                : "a note of the kind " + kind + " has no duration";
        return (Long) clause.arguments().get(0);
    }
}
