package dev.heddle.harness.run.trace;

import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.trace.ExecutionRecord.Message;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.Handover;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Pending;
import java.util.ArrayList;
import java.util.List;

/** A listener that records one execution, including the application's log. Under load, it keeps the first steps. */
public final class ExecutionRecorder implements StepListener {
    private final StepRecorder recorder = new StepRecorder();
    private final List<StepRecord> steps = new ArrayList<>();
    private final List<Message> messages = new ArrayList<>();
    /** The messages that are still pending. */
    private final List<Sent> pending = new ArrayList<>();
    private List<String> nodes = List.of();

    private record Sent(Pending item, int index) {}

    @Override
    public void stepped(Action action, World world) {
        if (world.history().forgets()) {
            return;
        }
        if (nodes.size() != world.nodes().size()) {
            nodes = world.nodes().stream().map(Node::name).toList();
        }
        StepRecord step = recorder.record(action, world);
        steps.add(step);
        List<Pending> created = world.history().created();
        for (Handover sent : step.output().sent()) {
            pending.add(new Sent(created.get(messages.size()), messages.size()));
            messages.add(new Message(sent, steps.size(), 0, created.get(messages.size()).isInternal()));
        }
        for (int i = pending.size() - 1; i >= 0; i--) {
            if (!world.isPending(pending.get(i).item)) {
                int index = pending.remove(i).index;
                Message message = messages.get(index);
                messages.set(index, new Message(message.delivery(), message.sent(), steps.size(), message.internal()));
            }
        }
    }

    @Override
    public boolean recordsLog() {
        return true;
    }

    /** Returns the record of the steps so far. */
    public ExecutionRecord record() {
        return new ExecutionRecord(nodes, steps, messages);
    }

    /** Returns the record of the last step. */
    public StepRecord last() {
        return steps.getLast();
    }
}
