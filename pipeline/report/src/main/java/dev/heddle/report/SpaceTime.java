package dev.heddle.report;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.trace.ExecutionRecord;
import dev.heddle.harness.run.trace.ExecutionRecord.Message;
import dev.heddle.harness.run.trace.StepRecord;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Event.Envelope;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.event.Arrive;
import dev.heddle.harness.schedule.event.Deliver;
import dev.heddle.harness.schedule.event.Fire;
import dev.heddle.harness.schedule.event.Handover;
import dev.heddle.harness.schedule.event.Run;
import dev.heddle.minimizer.EventShape;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** An execution as a space-time diagram (Lamport 1978): a lane for each client and node, and steps on the lanes. */
public final class SpaceTime {
    /** The maximum length of a message that is shown in full. Longer messages are shown by their kind only. */
    private static final int LONGEST_SHOWN = 24;

    /** The order of client names, which is numeric: client 10 comes after client 9. */
    private static final Comparator<String> BY_NAME =
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

    /** @param client true for a client or any other address outside of the nodes */
    public record Lane(String name, boolean client) {}

    /** The outcome of a message, timer or task. */
    public enum Fate {
        /** Still waiting at the end of the execution. */
        PENDING,
        /** Handed to its receiver, even if a fault affected the handler. */
        DELIVERED,
        /** Dropped by the network. */
        DROPPED,
        /** Lost in a crash, a link cut or a connection reset. */
        LOST,
        /** Replaced by another message in transit. */
        REPLACED,
        /** A timer or task that will never run. */
        CANCELLED
    }

    private final Schedule schedule;
    private final ExecutionRecord execution;
    private final Outcome outcome;
    private final Set<String> clients = new TreeSet<>(BY_NAME);
    private final List<DiagramStep> steps = new ArrayList<>();
    private final Outline outline;
    /** The indexes of the messages and timers that reached a mailbox in a separate step. */
    private final BitSet arrived = new BitSet();
    /** The number of messages, timers and tasks that were created up to each step, by its number. */
    private final int[] sentUpTo;

    /**
     * Arranges the steps of an execution.
     *
     * @param schedule the schedule that was replayed
     * @param outcome the result of the replay
     */
    public SpaceTime(Schedule schedule, ExecutionRecord execution, Outcome outcome) {
        this.schedule = schedule;
        this.execution = execution;
        this.outcome = outcome;
        outline = new Outline(execution);
        sentUpTo = new int[execution.steps().size() + 1];
        Map<Event, Integer> messages = new HashMap<>();
        for (int i = 0; i < execution.messages().size(); i++) {
            Handover delivery = execution.messages().get(i).delivery();
            messages.put(delivery, i);
            addClients(envelope(delivery).from(), envelope(delivery).to());
        }
        Map<String, Integer> lastOnLane = new HashMap<>();
        for (StepRecord step : execution.steps()) {
            step.output().replies().forEach(reply -> addClients(reply.client()));
            int message = messages.getOrDefault(EventShape.handover(step.event()), -1);
            if (step.event() instanceof Arrive) {
                arrived.set(message);
            }
            String lane = lane(step);
            List<Integer> causes = new ArrayList<>();
            if (lane != null && lastOnLane.containsKey(lane)) {
                causes.add(lastOnLane.get(lane));
            }
            int sent = message < 0 ? 0 : execution.messages().get(message).sent();
            if (sent > 0 && !causes.contains(sent)) {
                causes.add(sent);
            }
            steps.add(new DiagramStep(steps.size() + 1, step, lane, message, causes));
            sentUpTo[steps.size()] = sentUpTo[steps.size() - 1] + step.output().sent().size();
            lastOnLane.put(lane, steps.size());
        }
    }

    private void addClients(String... names) {
        for (String name : names) {
            if (!execution.nodes().contains(Event.nodeOf(name))) {
                clients.add(name);
            }
        }
    }

    /** Returns the lane of the node that ran, or else the lane of the client or node that the event names. */
    private String lane(StepRecord step) {
        Event event = step.event();
        if (step.node() != null) {
            return step.nodeName();
        } else if (event instanceof Command command) {
            addClients(command.client());
            return command.client();
        }
        return event.nodes().size() == 1 && EventShape.handover(event) == null ? event.nodes().get(0) : null;
    }

    /** Returns the schedule that was replayed. */
    public Schedule schedule() {
        return schedule;
    }

    /** Returns the violation at the end, or null. */
    public Violation violation() {
        return outcome instanceof Outcome.Violated violated ? violated.violation() : null;
    }

    /** Returns the last step that changed a node involved in a liveness violation, or 0 for other outcomes. */
    public int stuckSince() {
        if (!(outcome instanceof Outcome.Violated violated) || !violated.liveness()) {
            return 0;
        }
        List<String> nodes = violated.violation().nodes();
        return execution.lastChange(nodes.isEmpty() ? execution.nodes() : nodes);
    }

    /** Returns the lanes: clients first, then the nodes. */
    public List<Lane> lanes() {
        return Stream.concat(
                clients.stream().map(name -> new Lane(name, true)),
                execution.nodes().stream().map(name -> new Lane(name, false)))
                .toList();
    }

    public List<DiagramStep> steps() {
        return steps;
    }

    /** Returns true if the step needs no description: it is minor, or in a long run of steps that change no state. */
    public boolean isQuiet(DiagramStep step) {
        return outline.isMinor(step.number() - 1) || outline.isQuiet(step.number() - 1);
    }

    /** Returns the source location at which a step's code was preempted, or null if it was not. */
    public String preemptedAt(DiagramStep step) {
        return outline.preemptedAt(step.number() - 1);
    }

    /** Returns true if other code on the step's node is preempted during the step. */
    public boolean isMeanwhile(DiagramStep step) {
        return outline.isMeanwhile(step.number() - 1);
    }

    /** Returns every message, timer and task. */
    public List<Message> messages() {
        return execution.messages();
    }

    /** Returns the indexes of the messages, timers and tasks that a step creates. */
    public IntStream sent(DiagramStep step) {
        return IntStream.range(sentUpTo[step.number() - 1], sentUpTo[step.number()]);
    }

    /** Returns a delivery's envelope. The owner of a timer or task is both sender and receiver. */
    public static Envelope envelope(Handover delivery) {
        if (delivery instanceof Deliver deliver) {
            return deliver.message();
        } else if (delivery instanceof Fire fire) {
            return new Envelope(fire.owner(), fire.owner(), fire.timer(), fire.occurrence());
        }
        Run run = (Run) delivery;
        return new Envelope(run.owner(), run.owner(), run.task(), run.occurrence());
    }

    /** Returns the fate of the message with this index. */
    public Fate fate(int message) {
        Message ended = messages().get(message);
        if (ended.ended() == 0) {
            return Fate.PENDING;
        }
        DiagramStep step = steps.get(ended.ended() - 1);
        if (step.message() != message && arrived.get(message) && step.message() >= 0
                && step.record().node() != null && step.record().node().after().up()) {
            // Other code on the node dequeued the message and forwarded it.
            return Fate.DELIVERED;
        } else if (step.message() != message) {
            return ended.delivery() instanceof Deliver ? Fate.LOST : Fate.CANCELLED;
        } else if (step.record().node() != null) {
            return Fate.DELIVERED;
        }
        return step.record().output().sent().isEmpty() ? Fate.DROPPED : Fate.REPLACED;
    }

    /** Describes a step. Abbreviates long messages to their kind, but not commands. */
    public String words(DiagramStep step) {
        Event event = step.record().event();
        return Clipping.clip(event.words(event instanceof Command ? UnaryOperator.identity() : SpaceTime::brief));
    }

    private static String brief(String text) {
        return text.length() <= LONGEST_SHOWN ? text : EventShape.kind(text);
    }
}
