package dev.heddle.harness.world;

import dev.heddle.harness.schedule.Escapes;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Form.Owned;
import dev.heddle.harness.schedule.Verb;
import java.util.List;
import java.util.function.UnaryOperator;

/** Execution of a {@link Task}. */
public record Run(String owner, String task, int occurrence) implements Handover {
    public static final Verb VERB = new Verb("run n1 TASK#1", (form, rest) -> {
        Owned owned = form.owned(rest, "#");
        return new Run(owned.owner(), owned.name(), owned.occurrence());
    });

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

    /** Returns the place at which a {@link Resumption} continues preempted code, or null for other tasks. */
    public String resumesAt() {
        return task.startsWith(Resumption.PREFIX) ? task.substring(Resumption.PREFIX.length()) : null;
    }

    @Override
    public List<String> nodes() {
        return List.of(Event.nodeOf(owner));
    }

    @Override
    public Pending find(World world, Match match) {
        List<Pending> own = world.ready().stream()
                .filter(item -> item instanceof Task && item.receiver().name().equals(owner))
                .toList();
        return match.pick(own, task, occurrence);
    }

    @Override
    public String hindrance(World world) {
        Node node = world.node(Event.nodeOf(owner));
        return node != null && node.up()
                ? owner + " has no such task pending"
                : BlockedReason.ofNodes(nodes(), world);
    }
}
