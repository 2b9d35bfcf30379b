package dev.heddle.harness.invariant;

import dev.heddle.harness.secret.Secrets;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * A fact about an execution that is not a violation, but shows how much a passing search has covered. Searches count
 * remarks.
 *
 * @param subject the property or the process that the remark is about, or an empty string
 */
public record Remark(Topic topic, String subject, String text) implements Comparable<Remark> {
    private static final Comparator<Remark> ORDER =
            Comparator.comparing(Remark::topic).thenComparing(Remark::subject).thenComparing(Remark::text);

    /** The meaning of a remark's text. */
    public enum Topic {
        /** The id of an invariant that had something to check, and was decided. */
        CHECKED,
        /** The id of an invariant whose check reached a limit before it had a result. */
        UNDECIDED,
        /** A clause that says why the property that is the subject was not decided, and what to do. */
        OBSTACLE,
        /** The sentence that refuses a pass if at least half of the executions have left this work unfinished. */
        UNFINISHED,
        /** No text. The subject is a process that came up, or did its work without an error. */
        CAME_UP,
        /** A clause that says why the process that is the subject did not come up, and what to do. */
        NOT_UP,
        /** A clause that says why the process that is the subject had no chance to come up, and what to do. */
        HELD_BACK,
        /** No text. The application has handled a client's command. */
        HANDLED,
        /** No text. A client got a reply that is neither an error nor a {@linkplain Reply#rejection rejection}. */
        SERVED,
        /** The name of a fault that has acted. */
        FAULT,
        /** A call that was refused, with its caller. */
        REFUSED,
        /** A plugin of the application that Heddle has replaced. */
        REPLACED,
        /** A container's image that another version or distribution has replaced. That can also cause a failure. */
        SUBSTITUTED,
        /** A server outside the JVM with its major version, such as {@code postgresql-15}. */
        SERVER,
        /** The sentence that refuses a pass, unless some execution has {@link #MET} its subject, if it has one. */
        REQUIRED,
        /** No text. The subject is that of a {@link #REQUIRED} remark. */
        MET,
        /** The name of a container, or of another server that has run on the machine of a test. */
        CONTAINER,
        /** The name of a protocol that the application has used, which decides the limits of the network to name. */
        PROTOCOL,
        /** The name of a jar whose code has run without preemptions. */
        NOT_PREEMPTED,
        /** A data race that does not fail. */
        RACE,
        /** The warning that a check has not found its subject, such as an actor of some class. */
        SOUGHT,
        /** The same warning, which does not apply because the check has found its subject in this execution. */
        SEEN;

        /** Returns the sorted texts of the remarks on this topic. */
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

    @Override
    public int compareTo(Remark other) {
        return ORDER.compare(this, other);
    }
}
