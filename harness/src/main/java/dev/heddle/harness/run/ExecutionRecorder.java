package dev.heddle.harness.run;

import dev.heddle.harness.delivery.Node;
import dev.heddle.harness.delivery.Pending;
import dev.heddle.harness.event.Action;
import dev.heddle.harness.event.Handover;
import dev.heddle.harness.run.ExecutionRecord.Message;
import dev.heddle.harness.world.World;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** A listener that records one execution, including the application's log. */
public final class ExecutionRecorder implements StepListener {
    private final StepRecorder recorder = new StepRecorder();
    private final List<StepRecord> steps = new ArrayList<>();
    private final List<Message> messages = new ArrayList<>();
    /** The indexes of the messages that are still pending. */
    private final List<Integer> pending = new ArrayList<>();
    private List<String> nodes = List.of();

    @Override
    public void stepped(Action action, World world) {
        nodes = world.nodes().stream().map(Node::name).toList();
        StepRecord step = recorder.record(action, world);
        steps.add(step);
        List<Pending> created = world.history().created();
        for (Handover sent : step.output().sent()) {
            pending.add(messages.size());
            messages.add(new Message(sent, steps.size(), 0, created.get(messages.size()).isInternal()));
        }
        for (Iterator<Integer> rest = pending.iterator(); rest.hasNext();) {
            int index = rest.next();
            if (!world.isPending(created.get(index))) {
                Message message = messages.get(index);
                messages.set(index, new Message(message.delivery(), message.sent(), steps.size(), message.internal()));
                rest.remove();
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
        return steps.get(steps.size() - 1);
    }
}
