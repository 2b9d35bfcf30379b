package dev.heddle.minimizer.explanation;

import dev.heddle.harness.event.Action;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.run.ExecutionRecord;
import dev.heddle.harness.run.ExecutionRecorder;
import dev.heddle.harness.run.NodeChange;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.StepRecord;
import dev.heddle.harness.world.World;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Records an execution, and the changes of its nodes' fields and of the values that one property reads. */
final class ChangeRecorder implements StepListener {

    /** The time within which the changes of one value count as one. */
    private static final long BURST_NANOS = 300_000_000;

    private final ExecutionRecorder recorder = new ExecutionRecorder();
    private final Monitor monitor;
    private final Map<String, String> values = new HashMap<>();
    private final List<Change> read = new ArrayList<>();
    private int step;

    /** @param monitor a monitor of the property that is used for nothing else */
    ChangeRecorder(Monitor monitor) {
        this.monitor = monitor;
    }

    @Override
    public void stepped(Action action, World world) {
        recorder.stepped(action, world);
        if (world.acted() >= 0) {
            monitor.readings(world.cluster()).forEach((name, value) -> {
                String before = values.put(name, value);
                if (before != null && !before.equals(value)) {
                    read.add(new Change(step, "", name, before, value));
                }
            });
        }
        step++;
    }

    @Override
    public boolean recordsLog() {
        return true;
    }

    ExecutionRecord record() {
        return recorder.record();
    }

    /** Returns the changes in the order of their steps. The values with which a node starts are left out. */
    List<Change> changes() {
        List<StepRecord> steps = record().steps();
        List<Change> all = new ArrayList<>();
        for (int i = 0; i < steps.size(); i++) {
            NodeChange node = steps.get(i).node();
            if (node != null && node.before() != null && node.before().shown()) {
                for (NodeChange.FieldChange field : node.fields()) {
                    all.add(new Change(i, node.node(), field.field(), field.before(),
                            field.after() == null ? "[]" : field.after()));
                }
            }
        }
        Set<List<Object>> known = all.stream().map(ChangeRecorder::content).collect(Collectors.toSet());
        read.stream().filter(change -> !known.contains(content(change))).forEach(all::add);
        all.sort(Comparator.comparingInt(Change::step));
        return withoutBursts(all, steps);
    }

    private static List<Object> content(Change change) {
        return List.of(change.step(), change.after());
    }

    private static List<Change> withoutBursts(List<Change> all, List<StepRecord> steps) {
        List<Change> merged = new ArrayList<>();
        Map<List<String>, Integer> latest = new HashMap<>();
        for (Change change : all) {
            List<String> value = List.of(change.node(), change.name());
            Change previous = latest.containsKey(value) ? merged.get(latest.get(value)) : null;
            if (previous != null && !change.node().isEmpty() && !change.after().equals(previous.before())
                    && steps.get(change.step()).nanos() - steps.get(previous.step()).nanos() < BURST_NANOS) {
                merged.set(latest.get(value), previous.then(change));
            } else {
                latest.put(value, merged.size());
                merged.add(change);
            }
        }
        return merged.stream().filter(change -> !change.words().isEmpty())
                .sorted(Comparator.comparingInt(Change::step)).toList();
    }
}
