package dev.heddle.harness.schedule.event;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Form.Owned;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.Escapes;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Execution of a task. */
public record Run(String owner, String task, int occurrence) implements Handover {
    public static final Verb VERB = new Verb("run n1 TASK#1", (form, rest) -> {
        Owned owned = form.owned(rest, "#");
        return new Run(owned.owner(), owned.name(), owned.occurrence());
    });

    public Run {
        task = Secrets.mask(task);
    }

    @Override
    public String line() {
        return "run " + owner + " " + Escapes.escape(task) + "#" + occurrence;
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return resumesAt() != null
                ? owner + " resumes at " + resumesAt()
                : owner + " runs " + shown.apply(task) + " #" + occurrence;
    }

    public TaskKind kind() {
        return TaskKind.of(task);
    }

    /** Returns the source location at which this task resumes preempted code, or null for other tasks. */
    public @Nullable String resumesAt() {
        return kind() == TaskKind.RESUME_AT ? TaskKind.RESUME_AT.subject(task) : null;
    }

    @Override
    public List<String> nodes() {
        return List.of(Event.nodeOf(owner));
    }
}
