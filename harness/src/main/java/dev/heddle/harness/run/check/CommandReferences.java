package dev.heddle.harness.run.check;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.command.Load;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.inject.phase.BeginRecovery;
import dev.heddle.harness.inject.phase.Boot;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.Finding.Weight;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.health.ErrorReply;
import dev.heddle.harness.run.routine.TrialDurations;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.Intervention;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import java.net.HttpURLConnection;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The references of an execution with timed commands. They repeat its commands in a second world, without faults. */
public record CommandReferences(Coordinator coordinator) implements Health.Baseline {
    @Override
    public Optional<Finding> judge(ErrorReply error) {
        Workload workload = coordinator.target().workload();
        // Random executions send listed requests in orders that nobody has promised to work.
        if (workload.requestList().find(error.request()).isPresent()) {
            return Optional.empty();
        }
        // A scenario with a load has a limited capacity, which a burst of commands may exceed.
        boolean isShed = error.status() == HttpURLConnection.HTTP_UNAVAILABLE && !error.occasion().serial();
        if (isShed && workload.load().isPresent()) {
            return Optional.empty();
        }
        if (!error.occasion().servedBefore() && !recursOnceReady(error)) {
            return Optional.empty();
        }
        return Optional.of(error.occasion().serial()
                ? error.finding(Weight.FAILURE, "in a serial run without faults")
                : error.finding(Weight.QUESTION, "when requests overlap, without any fault"));
    }

    /** Returns true if the error also occurs if the whole execution happens later. */
    private boolean recursOnceReady(ErrorReply error) {
        long delayNanos = TrialDurations.LATE_START.toNanos();
        List<Event> later =
                coordinator.events().stream().<Event>map(event -> ((At) event).delayed(delayNanos)).toList();
        return ErrorReply.in(runCommands(later).world(), coordinator.target().workload().catalog()).stream()
                .anyMatch(again -> again.kind().equals(error.kind()));
    }

    @Override
    public Coordinator runWithoutFaults() {
        return runCommands(coordinator.events());
    }

    /** Runs the commands and the load among some events, and a recovery phase at the time of the last event. */
    public Coordinator runCommands(List<Event> events) {
        Deque<At> left = new ArrayDeque<>();
        events.stream().filter(event -> At.plain(event) instanceof Command || At.plain(event) instanceof Load)
                .forEach(event -> left.add((At) event));
        int recoveryMillis = Math.max(1, coordinator.target().recoveryMillis());
        left.add(new At(events.get(events.size() - 1).atNanos(), new BeginRecovery(recoveryMillis)));
        Coordinator second = coordinator.forReferences();
        second.run(coordinator.world().seed(), world -> nextOf(left, world), StepListener.NONE);
        return second;
    }

    private static @Nullable Action nextOf(Deque<At> events, World world) {
        Optional<Node> unstarted = world.nodes().stream().filter(node -> node.incarnation() == 0).findFirst();
        if (unstarted.isPresent()) {
            return new Boot(unstarted.get().name());
        }
        if (events.isEmpty()) {
            return null;
        }
        Action due = world.model().dueBefore(events.element());
        if (due != null) {
            return due;
        }
        At next = events.remove();
        return new Intervention(next.nanos(), (Action) next.event());
    }
}
