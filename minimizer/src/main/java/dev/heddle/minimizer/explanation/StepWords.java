package dev.heddle.minimizer.explanation;

import dev.heddle.harness.event.Deliver;
import dev.heddle.harness.event.Fire;
import dev.heddle.harness.event.Handover;
import dev.heddle.harness.event.Run;
import dev.heddle.harness.fault.Command;
import dev.heddle.harness.run.NodeChange;
import dev.heddle.harness.run.NodeChange.FieldChange;
import dev.heddle.harness.run.NodeState.DiskUse;
import dev.heddle.harness.run.StepRecord;
import dev.heddle.harness.schedule.Excerpt;
import dev.heddle.harness.schedule.Quantity;
import dev.heddle.minimizer.EventShape;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Describes the effects of steps. */
final class StepWords {
    /** The effects of a step that had none. */
    static final String NOTHING = "nothing changes";
    private static final String RECORD = "record";

    /** The nodes that crash. Disk activity is described only for these nodes. */
    private final Set<String> crashing;
    private final Predicate<Handover> internal;

    /** @param internal accepts the messages and tasks that are not worth mentioning */
    StepWords(List<StepRecord> steps, Predicate<Handover> internal) {
        this.internal = internal;
        crashing = steps.stream()
                .filter(step -> step.node() != null && !step.node().after().up())
                .map(StepRecord::nodeName)
                .collect(Collectors.toSet());
    }

    /** Returns the effects of a step, with the kinds of the messages that it sent. */
    String effects(StepRecord step) {
        return effects(step, EventShape::kind);
    }

    /** @param shown the part of a sent message's text that is shown */
    String effects(StepRecord step, UnaryOperator<String> shown) {
        List<String> effects = new ArrayList<>();
        if (step.node() != null) {
            step.node().fields().stream().filter(FieldChange::replaced).forEach(
                    change -> effects.add(change.field() + " " + Excerpt.ofChange(change.before(), change.after())));
            String disk = crashing.contains(step.nodeName()) ? disk(step.node()) : "";
            if (!disk.isEmpty()) {
                effects.add(disk);
            }
        }
        if (!(step.event() instanceof Command)) {
            effects.addAll(sent(step, shown));
        }
        effects.addAll(started(step));
        step.output().answers().forEach(a -> effects.add("answers " + a.client() + ": " + a.text()));
        if (effects.isEmpty()) {
            effects.addAll(step.output().uncaught() == null ? timers(step) : List.of("throws an exception"));
        }
        return effects.isEmpty() ? NOTHING : String.join("; ", effects);
    }

    /** Describes the tasks that a step started for its own actor, and then those that it triggered in others. */
    private List<String> started(StepRecord step) {
        List<String> started = new ArrayList<>();
        Map<String, List<String>> others = new LinkedHashMap<>();
        for (Handover sent : step.output().sent()) {
            if (sent instanceof Run run && run.resumesAt() == null && !internal.test(run)) {
                if (run.owner().equals(actor(step))) {
                    started.add("starts " + run.task() + " #" + run.occurrence());
                } else {
                    others.computeIfAbsent(run.task(), any -> new ArrayList<>()).add(run.owner());
                }
            }
        }
        others.forEach((task, owners) -> started.add("triggers " + task + " in " + String.join(", ", owners)));
        return started;
    }

    /** Returns the actor or thread whose code ran in a step. */
    static String actor(StepRecord step) {
        Handover handover = EventShape.handover(step.event());
        if (handover instanceof Deliver deliver) {
            return deliver.message().to();
        } else if (handover instanceof Fire fire) {
            return fire.owner();
        }
        return handover instanceof Run run ? run.owner() : step.nodeName();
    }

    /** Describes the timers that a step set. Shown only if it did nothing else, as most steps set timers. */
    private static List<String> timers(StepRecord step) {
        return step.output().sent().stream()
                .filter(Fire.class::isInstance)
                .map(timer -> "sets the timer " + ((Fire) timer).timer())
                .distinct()
                .toList();
    }

    private List<String> sent(StepRecord step, UnaryOperator<String> shown) {
        Map<String, List<String>> receivers = new LinkedHashMap<>();
        for (Handover sent : step.output().sent()) {
            if (sent instanceof Deliver deliver && !internal.test(sent)) {
                String text = deliver.message().text();
                String part = shown.apply(text);
                // A text such as '[1, 2]' has no kind.
                receivers.computeIfAbsent(step.node() == null || part.isEmpty() ? text : part, any -> new ArrayList<>())
                        .add(deliver.message().to());
            }
        }
        // If no node ran, the network copied or changed a message.
        String verb = step.node() == null ? "now pending: " : "sends ";
        return receivers.entrySet().stream()
                .map(sent -> verb + sent.getKey() + " to " + String.join(", ", sent.getValue()))
                .toList();
    }

    private static String disk(NodeChange node) {
        DiskUse before = node.before() == null ? DiskUse.NONE : node.before().disk();
        DiskUse after = node.after().disk();
        int more = after.written() - before.written();
        if (more < 0 && !node.after().up()) {
            return "loses " + Quantity.of(-more, RECORD) + " that " + (more == -1 ? "was" : "were") + " not synced";
        } else if (more < 0) {
            return "has " + Quantity.of(-more, RECORD) + " fewer on its disk";
        } else if (more > 0) {
            return "writes " + Quantity.of(more, RECORD)
                    + (after.synced() == after.written() ? ", synced" : ", not synced");
        }
        int synced = after.synced() - before.synced();
        return synced > 0 ? "syncs " + Quantity.of(synced, RECORD) : "";
    }
}
