package dev.heddle.runner.suite;

import dev.heddle.harness.delivery.Arrival;
import dev.heddle.harness.delivery.Pending;
import dev.heddle.harness.event.Action;
import dev.heddle.harness.event.StepId;
import dev.heddle.harness.run.ExecutionRecord;
import dev.heddle.harness.run.ExecutionRecorder;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.world.World;
import dev.heddle.jvm.NamedTask;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Records one execution of tests. */
final class TestStepRecorder implements StepListener {
    private final ExecutionRecorder recorder = new ExecutionRecorder();
    private final List<TestStep> steps = new ArrayList<>();

    /** The origins of all messages, timers and tasks, by their serial numbers. */
    private final List<Creation> creations = new ArrayList<>();
    private final Set<String> threads = new HashSet<>();
    private String place = "";

    /** @param id the name that a timer got when it was armed; possibly null for others */
    private record Creation(int step, StepId id) {}

    /** Called at each line of the user's code at which it could be preempted. */
    void reached(String line) {
        place = place.isEmpty() && line.contains(":") ? line : place;
    }

    @Override
    public void stepped(Action action, World world) {
        recorder.stepped(action, world);
        Action performed = action instanceof Arrival arrival ? arrival.pending() : action;
        if (performed instanceof Pending pending && pending.id() != null) {
            Creation creation = creations.get((int) pending.serial());
            List<StepId> ids = Stream.of(creation.id, action == pending ? pending.id() : null)
                    .filter(Objects::nonNull).distinct().toList();
            steps.add(new TestStep(world.history().steps(), ids, action.toEvent(), creation.step,
                    role(pending), place, world.log().lines()));
        }
        List<Pending> created = world.history().created();
        while (creations.size() < created.size()) {
            creations.add(new Creation(steps.size() - 1, created.get(creations.size()).id()));
        }
        place = "";
    }

    private TestStep.Role role(Pending pending) {
        if (pending instanceof NamedTask.ThreadStart) {
            threads.add(pending.receiver().name());
            return TestStep.Role.THREAD_START;
        }
        return threads.contains(pending.receiver().name()) ? TestStep.Role.THREAD
                : pending.isInternal() ? TestStep.Role.INTERNAL : TestStep.Role.OTHER;
    }

    @Override
    public boolean recordsLog() {
        return true;
    }

    List<TestStep> steps() {
        return steps;
    }

    ExecutionRecord record() {
        return recorder.record();
    }
}
