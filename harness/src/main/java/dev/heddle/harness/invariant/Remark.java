package dev.heddle.harness.invariant;

import dev.heddle.harness.schedule.Replacement;
import dev.heddle.harness.support.secret.Secrets;
import java.util.Collection;
import java.util.List;

/**
 * A fact about an execution that is not a violation, but shows how much a passing search has covered. Searches count
 * remarks.
 *
 * @param subject the property or the process that the remark is about, or an empty string
 */
public record Remark(Topic topic, String subject, String text) implements Comparable<Remark> {
    /** The meaning of a remark's text. A retired topic stays, with its meaning, because stored searches have it. */
    public enum Topic {
        /** The id of an invariant that was checked non-vacuously and reached a result. */
        CHECKED,
        /** The id of an invariant whose check reached a limit before it had a result. */
        UNDECIDED,
        /** The reason why a property remained undecided, with a suggested fix. */
        OBSTACLE,
        /** Most sessions of the subject client did not finish. The text is empty. */
        UNFINISHED,
        /** Like {@link #UNFINISHED}, but a pause may have taken the time that the sessions needed. */
        UNFINISHED_AFTER_PAUSE,
        /** The subject process started successfully, or finished its work without an error. The text is empty. */
        CAME_UP,
        /** The reason why a process failed to start, with a suggested fix. */
        NOT_UP,
        /** The reason why a process never had a chance to start, with a suggested fix. */
        HELD_BACK,
        /** A session of the subject client reached a server and ran to completion. The text is empty. */
        SESSION_COMPLETED,
        /** Retired: the line of an assertion of the subject client that failed in an unread future. */
        LOST_ASSERTION,
        /** The name of a database that the application is meant to use. */
        DATABASE,
        /** The name of a database to which a client has logged in. */
        LOGGED_IN,
        /** The reason why the load is too high even without faults, with a suggested fix. */
        OVERLOADED,
        /** A replayed command, or its kind, that the scenario does not send, and that may have had no effect. */
        OBSOLETE_COMMAND,
        /** A command of the subject kind got a reply that is neither an error nor a refusal. The text is empty. */
        HAS_REPLIES,
        /** A command of the subject kind got a reply in an execution without faults. It is counted for each command. */
        REPLIED,
        /** Like {@link #REPLIED}, for a command that got no reply. */
        NOT_REPLIED,
        /** The name of a fault that took effect. */
        FAULT,
        /** The id of the {@link KnownDefect} at which an execution has ended. */
        KNOWN_DEFECT,
        /** Retired: the execution had fewer faults than usual, to avoid a known defect. The text is empty. */
        CAUTIOUS,
        /** An earlier release of Heddle ran the execution, before the search was resumed. The text is empty. */
        INHERITED,
        /** The reason why results cannot pass, as a clause that follows the words "an earlier release". */
        OUTDATED,
        /** The id of an invariant that was violated, even if that is accepted, excused or only a question. */
        VIOLATED,
        /** A sentence about a violation that a replay has gone past, because a known defect excuses it. */
        EXCUSED,
        /** The execution has left out faults that earlier failures need. The text is empty. */
        STEERED,
        /** The name of a slow timer that had yet to fire when the execution ended. */
        TIMER_ARMED,
        /** The name of a slow timer that has fired. */
        TIMER_FIRED,
        /** A blocked call, with its caller. */
        BLOCKED_CALL,
        /** The source line or the name of a handler that was blocked indefinitely. */
        STUCK,
        /** The name of a part for which the subject {@link Replacement} was used. */
        REPLACED,
        /**
         * A container image that was replaced with another version or distribution. The substitution can itself cause a
         * failure.
         */
        SUBSTITUTED,
        /** A server outside the JVM with its major version, such as {@code postgresql-15}. */
        SERVER,
        /** The name of a container, or of another server that ran on a test's machine. */
        CONTAINER,
        /** A blocked call that needed a Docker image for which Heddle has no server. */
        MISSING_IMAGE,
        /** The name of a protocol that the application used. It determines which network limitations are reported. */
        PROTOCOL,
        /** The name of a jar whose code ran without race detection, and with few preemption points or none. */
        NOT_PREEMPTED,
        /** A data race that the project's settings accept. */
        RACE,
        /** A limit of the search for flaky tests, which a pass has to state. */
        BOUND,
        /** A warning that a check found nothing to examine, such as no actor of the expected class. */
        SOUGHT,
        /** A {@link #SOUGHT} warning to suppress, because the check was not vacuous in this execution. */
        SEEN;

        /** Returns the text of each remark on this topic, sorted. */
        public List<String> textsIn(Collection<Remark> remarks) {
            return remarks.stream().filter(remark -> remark.topic == this).map(Remark::text).sorted().toList();
        }
    }

    public Remark {
        text = Secrets.mask(text);
    }

    /** Creates a remark about the whole execution. */
    public Remark(Topic topic, String text) {
        this(topic, "", text);
    }

    /** Returns the remark that a replacement was used. */
    public static Remark ofUsed(Replacement replacement) {
        return ofUsed(replacement, replacement.part());
    }

    /** Returns the remark that a replacement was used for the plugin with the given name. */
    public static Remark ofUsed(Replacement replacement, String plugin) {
        return new Remark(Topic.REPLACED, replacement.id(), plugin);
    }

    @Override
    public int compareTo(Remark other) {
        if (topic != other.topic) {
            return topic.compareTo(other.topic);
        }
        return subject.equals(other.subject) ? text.compareTo(other.text) : subject.compareTo(other.subject);
    }
}
