package dev.heddle.harness.run.trace;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.Handover;
import dev.heddle.harness.schedule.event.Run;
import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.world.log.LogLine;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One step of an execution and everything that it did.
 *
 * @param nanos the time since the start if time is simulated, or {@link Event#UNTIMED} in other models
 * @param chosen false for a step determined by a fixed rule, as in a recovery phase and in simulated time
 * @param node the effect on the node that ran, or null if no node did
 * @param cuts the links that are cut after the step, such as {@code n1 -> n2}
 */
public record StepRecord(
        Event event, long nanos, boolean chosen, @Nullable NodeChange node, Output output, List<String> cuts) {
    /**
     * The output of a step.
     *
     * @param sent the deliveries that the step made possible: messages sent, timers armed, tasks submitted
     * @param log the lines that the application logged or printed
     * @param uncaught the exception that no application code handled, or null
     * @param suspended true if the code has not returned, because it is waiting or preempted
     */
    public record Output(
            List<Handover> sent, List<ClientReply> replies, List<LogLine> log, @Nullable Uncaught uncaught,
            boolean suspended) {
        public Output {
            sent = List.copyOf(sent);
            replies = List.copyOf(replies);
            log = List.copyOf(log);
        }

        /** Returns the task that will resume the step's code, or null if the code was not preempted. */
        public @Nullable Run resumption() {
            for (Handover created : sent) {
                if (created instanceof Run run && run.resumesAt() != null) {
                    return run;
                }
            }
            return null;
        }
    }

    /** A reply to a client, which arrives immediately. */
    public record ClientReply(String from, String client, String text) {
        public ClientReply {
            text = Secrets.mask(text);
        }
    }

    /** An exception thrown by an actor's handler. */
    public record Uncaught(String actor, String exception) {
        public Uncaught {
            exception = Secrets.mask(exception);
        }
    }

    public StepRecord {
        cuts = List.copyOf(cuts);
    }

    /** Returns the event as it appears in a schedule, with a timestamp if time is simulated. */
    public Event scheduled() {
        return nanos == Event.UNTIMED ? event : new At(nanos, event);
    }

    /** Returns the name of the node that ran, or null. */
    public @Nullable String nodeName() {
        return node == null ? null : node.node();
    }

    /** Returns true if both steps are equal, ignoring log lines. */
    public boolean sameAs(StepRecord other) {
        return withoutLog().equals(other.withoutLog());
    }

    /** Returns a copy without the application's log, which may differ between runs. */
    public StepRecord withoutLog() {
        Output silent = new Output(output.sent, output.replies, List.of(), output.uncaught, output.suspended);
        return new StepRecord(event, nanos, chosen, node, silent, cuts);
    }
}
