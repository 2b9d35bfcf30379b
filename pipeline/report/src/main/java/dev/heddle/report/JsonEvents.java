package dev.heddle.report;

import static dev.heddle.report.Clipping.clip;

import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.trace.NodeChange.FieldChange;
import dev.heddle.harness.run.trace.StepRecord;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Event.Envelope;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.event.Deliver;
import dev.heddle.harness.schedule.event.Fire;
import dev.heddle.harness.schedule.event.Handover;
import dev.heddle.harness.world.log.LogLine;
import dev.heddle.minimizer.EventShape;
import dev.heddle.report.json.Json;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** An execution as a single machine-readable JSON object; docs/trace-format.md describes its members. */
public final class JsonEvents {
    /** The version of the format. */
    private static final int VERSION = 1;

    private JsonEvents() {}

    /** Returns the execution as a JSON object. */
    public static Json object(SpaceTime execution) {
        return object(execution, execution.steps().stream().map(step -> step(step, execution)).toList(),
                IntStream.range(0, execution.messages().size()).mapToObj(id -> message(id, execution)).toList());
    }

    /** Returns the execution with only the given steps and messages. */
    public static Json object(SpaceTime execution, Collection<Json> steps, Collection<Json> messages) {
        Header header = execution.schedule().header();
        return new Json()
                .put("heddleEvents", VERSION)
                .put("target", header.target())
                .put("bugs", header.bugs())
                .put("network", header.network().id())
                .put("timing", header.timing().id())
                // Written as a string, because JavaScript cannot represent every long.
                .put("seed", Long.toString(header.seed()))
                .put("deliveries", execution.schedule().deliveries())
                .put("externals", execution.schedule().externals())
                .put("violation", violation(execution))
                .put("lanes", execution.lanes().stream()
                        .map(lane -> new Json().put("name", lane.name()).put("kind", lane.client() ? "client" : "node"))
                        .toList())
                .put("messages", messages)
                .put("steps", steps);
    }

    private static Json violation(SpaceTime execution) {
        Violation violation = execution.violation();
        if (violation == null) {
            return null;
        }
        int stuck = execution.stuckSince();
        return new Json()
                .put("invariant", violation.invariant())
                .put("nodes", violation.nodes())
                .put("detail", clip(violation.detail()))
                .putIfPresent("stuckSince", stuck == 0 ? null : stuck);
    }

    /** Returns the message, timer or task with this index. */
    public static Json message(int id, SpaceTime execution) {
        Handover delivery = execution.messages().get(id).delivery();
        Envelope envelope = SpaceTime.envelope(delivery);
        int ended = execution.messages().get(id).ended();
        return new Json()
                .put("id", id)
                .put("kind", kindOf(delivery))
                .put("from", envelope.from())
                .put("to", envelope.to())
                .put("text", clip(envelope.text()))
                .put("occurrence", envelope.occurrence())
                .put("sent", execution.messages().get(id).sent())
                .put("ended", ended == 0 ? null : ended)
                .put("fate", execution.fate(id).name().toLowerCase(Locale.ROOT))
                .putIfPresent("internal", execution.messages().get(id).internal() ? true : null);
    }

    private static String kindOf(Handover delivery) {
        if (delivery instanceof Deliver) {
            return "message";
        }
        return delivery instanceof Fire ? "timer" : "task";
    }

    /** Returns one step. */
    public static Json step(DiagramStep step, SpaceTime execution) {
        StepRecord record = step.record();
        StepRecord.Output output = record.output();
        String line = record.event().line();
        boolean down = record.node() != null && !record.node().after().up();
        List<FieldChange> changes = record.node() == null ? List.of() : record.node().fields();
        return new Json()
                .put("step", step.number())
                .put("kind", EventShape.kind(line))
                .put("event", clip(line))
                .put("words", execution.words(step))
                .put("lane", step.lane())
                .putIfPresent("time", record.nanos() == Event.UNTIMED ? null : Form.seconds(record.nanos()))
                .putIfPresent("quiet", execution.isQuiet(step) ? true : null)
                .putIfPresent("byRule", record.chosen() ? null : true)
                .putIfPresent("message", step.message() < 0 ? null : step.message())
                .putIfPresent("suspended", output.suspended() ? true : null)
                .putIfPresent("preemptedAt", execution.preemptedAt(step))
                .putIfPresent("meanwhile", execution.isMeanwhile(step) ? true : null)
                .putIfPresent("causes", step.causes())
                .putIfPresent("down", down ? true : null)
                .putIfPresent("changes", changes.stream().map(JsonEvents::change).toList())
                .putIfPresent("sent", execution.sent(step).boxed().toList())
                .putIfPresent("answers", output.replies().stream().map(JsonEvents::reply).toList())
                .putIfPresent("log", output.log().stream().map(JsonEvents::logged).toList())
                .putIfPresent("uncaught",
                        output.uncaught() == null ? null : clip(output.uncaught().exception()))
                .putIfPresent("cuts", record.cuts());
    }

    private static Json change(FieldChange change) {
        return new Json()
                .put("field", clip(change.field()))
                .put("before", clip(change.before()))
                .put("after", clip(change.after()));
    }

    private static Json reply(StepRecord.ClientReply reply) {
        return new Json()
                .put("from", reply.from())
                .put("client", reply.client())
                .put("text", clip(reply.text()));
    }

    private static Json logged(LogLine line) {
        return new Json()
                .put("source", line.source())
                .put("level", line.level())
                .put("text", clip(line.text()));
    }
}
