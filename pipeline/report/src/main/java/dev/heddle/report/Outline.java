package dev.heddle.report;

import dev.heddle.harness.run.trace.ExecutionRecord;
import dev.heddle.harness.run.trace.ExecutionRecord.Message;
import dev.heddle.harness.run.trace.StepRecord;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Arrive;
import dev.heddle.harness.schedule.event.Deliver;
import dev.heddle.harness.schedule.event.Fire;
import dev.heddle.harness.schedule.event.Handover;
import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.schedule.event.Run;
import dev.heddle.harness.schedule.event.TaskKind;
import dev.heddle.minimizer.EventShape;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The division of an execution's steps into those that a reader needs and those that diagrams leave
 * out. Steps are identified by their 0-based index.
 *
 * <p>A <em>minor</em> step is left out silently. A <em>quiet period</em> is a long run of automatic steps that change
 * no state, and is summarized in one line.
 */
final class Outline {
    /** The shortest quiet period, in steps that are not minor. */
    private static final int MIN_QUIET_STEPS = 10;
    /** The number of steps cut from the end of a quiet period, because they may explain the next change. */
    private static final int BEFORE_CHANGE = 3;
    /** The length of the last step's causal chain that is kept out of quiet periods. */
    private static final int LAST_CAUSES = 10;

    private final List<StepRecord> steps;
    private final Map<Event, Message> messages = new HashMap<>();
    /** The last step that involves each message, timer and task. */
    private final Map<Event, Integer> lastStepOf = new HashMap<>();
    /** The library actors, which are recognized by the internal messages that they receive. */
    private final Set<String> libraryActors = new HashSet<>();
    private final BitSet minor = new BitSet();
    private final BitSet quiet = new BitSet();
    private final BitSet meanwhile = new BitSet();

    Outline(ExecutionRecord execution) {
        steps = execution.steps();
        for (Message message : execution.messages()) {
            messages.put(message.delivery(), message);
            if (message.internal() && (message.delivery() instanceof Deliver
                    || (message.delivery() instanceof Run run && run.kind() == TaskKind.START))) {
                libraryActors.add(message.delivery().owner());
            }
        }
        execution.nodes().forEach(libraryActors::remove);
        for (int i = 0; i < steps.size(); i++) {
            lastStepOf.put(handover(i), i);
        }
        BitSet preemptions = new BitSet();
        for (int i = 0; i < steps.size(); i++) {
            if (preemptedAt(i) != null) {
                markPreemption(i, preemptions);
            }
        }
        for (int i = 0; i < steps.size() - 1; i++) {
            minor.set(i, !preemptions.get(i) && isMinorKind(i) && !hasEffect(steps.get(i)));
        }
        BitSet needed = lastCauses();
        needed.or(preemptions);
        needed.or(meanwhile);
        markQuietPeriods(needed);
    }

    /**
     * Returns true for an unremarkable step of a library's own actor, an arrival, or a step that only schedules a
     * preemption.
     */
    boolean isMinor(int step) {
        return minor.get(step);
    }

    /** Returns true if a step is in a quiet period. */
    boolean isQuiet(int step) {
        return quiet.get(step);
    }

    /** Returns true if a message, timer or task belongs to a library's bookkeeping. */
    boolean isInternal(Handover delivery) {
        return (delivery instanceof Fire fire && libraryActors.contains(fire.owner()))
                || (messages.containsKey(delivery) && messages.get(delivery).internal());
    }

    /** Returns the source location at which a step's code was preempted, or null if it was not. */
    String preemptedAt(int step) {
        Run resumption = resumption(step);
        return resumption == null ? null : resumption.resumesAt();
    }

    /** Returns the step that created the message, timer or task that a step handles, or -1. */
    int cause(int step) {
        Message message = messages.get(handover(step));
        return message == null ? -1 : message.sent() - 1;
    }

    /** Returns true if other code on the step's node is preempted during the step. */
    boolean isMeanwhile(int step) {
        return meanwhile.get(step);
    }

    private Handover handover(int step) {
        return EventShape.handover(steps.get(step).event());
    }

    private Run resumption(int step) {
        return steps.get(step).output().resumption();
    }

    private void markPreemption(int step, BitSet preemptions) {
        String node = steps.get(step).nodeName();
        int ended = messages.get(resumption(step)).ended();
        int end = ended == 0 ? steps.size() : ended - 1;
        for (int i = step + 1; i < end; i++) {
            if (node.equals(steps.get(i).nodeName())) {
                meanwhile.set(i);
            }
        }
        preemptions.set(step);
        preemptions.set(end);
    }

    /**
     * Returns true for a step that counts as minor unless it has an effect. The arrival of an application message is
     * not minor if the schedule lists it, or if no later step handles the message.
     */
    private boolean isMinorKind(int step) {
        Event event = steps.get(step).event();
        if (event instanceof Arrive arrive) {
            return isInternal(arrive.handover())
                    || (!steps.get(step).chosen() && lastStepOf.get(handover(step)) > step);
        }
        return event instanceof Preempt || (event instanceof Handover delivery && isInternal(delivery));
    }

    private static boolean hasEffect(StepRecord step) {
        return !step.output().replies().isEmpty() || step.output().uncaught() != null
                || (step.node() != null && (step.node().before() == null || !step.node().fields().isEmpty()));
    }

    /** Returns the chain of messages and tasks that led to the last step, back to a timer or an external event. */
    private BitSet lastCauses() {
        BitSet causes = new BitSet();
        int step = steps.size() - 1;
        while (step >= 0 && causes.cardinality() < LAST_CAUSES) {
            causes.set(step, !minor.get(step));
            step = handover(step) instanceof Fire ? -1 : cause(step);
        }
        return causes;
    }

    private void markQuietPeriods(BitSet needed) {
        int[] shown = IntStream.range(0, steps.size()).filter(step -> !minor.get(step)).toArray();
        int from = 0;
        for (int i = 0; i <= shown.length; i++) {
            if (i == shown.length || needed.get(shown[i]) || !isRoutine(steps.get(shown[i]))) {
                if (i - from >= MIN_QUIET_STEPS) {
                    quiet.set(shown[from], shown[i - BEFORE_CHANGE]);
                }
                from = i + 1;
            }
        }
    }

    /** Returns true for an automatic step in simulated time with no state change, reply or exception. */
    private static boolean isRoutine(StepRecord step) {
        return step.nanos() != Event.UNTIMED && !step.chosen() && !hasEffect(step);
    }
}
