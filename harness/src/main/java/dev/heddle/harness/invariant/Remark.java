package dev.heddle.harness.invariant;

import dev.heddle.harness.secret.Secrets;
import java.util.Collection;
import java.util.List;

/**
 * A fact about an execution that is not a violation, but shows how much a passing search has covered. Searches count
 * remarks.
 */
public record Remark(Topic topic, String text) implements Comparable<Remark> {

    /** The meaning of a remark's text. */
    public enum Topic {
        /** The id of an invariant that had something to check. */
        CHECKED,
        /** The name of a fault that has acted. */
        FAULT,
        /** A call that was refused, with its caller. */
        REFUSED,
        /** A plugin of the application that Heddle has replaced. */
        REPLACED,
        /** A server that another product has replaced. Their differences can also cause a find. */
        IMITATED,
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

    @Override
    public int compareTo(Remark other) {
        return topic != other.topic ? topic.compareTo(other.topic) : text.compareTo(other.text);
    }
}
