package dev.heddle.debugger;

import dev.heddle.harness.inject.phase.BeginRecovery;
import dev.heddle.harness.inject.phase.Boot;
import dev.heddle.harness.inject.phase.End;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.run.trace.ExecutionRecorder;
import dev.heddle.harness.run.trace.StepRecord;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleOrigin;
import dev.heddle.harness.schedule.event.Arrive;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.Handover;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.strategy.RandomStrategy;
import dev.heddle.harness.search.strategy.Round;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.History;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.delivery.SimulatedTime;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UnknownCommandException;
import dev.heddle.minimizer.engine.FreshExecutions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * A position in an execution, and the operations that change the execution there.
 *
 * <p>The whole execution is recorded, so moving forwards and backwards costs nothing. A change reruns the execution:
 * the steps before the position must repeat exactly, and the events after it are replayed if they are still possible.
 * Only the thread that created the coordinator may use a session; any thread may call {@link #interrupt}.
 */
public final class DebugSession {
    private static final int DEFAULT_RECOVERY_MILLIS = 10_000;

    private final Coordinator coordinator;
    private final Target target;
    private final Header header;
    private final ScheduleOrigin origin;
    private Timeline timeline;
    private int position;
    private int edits;
    private volatile boolean interrupted;

    /**
     * Replays the events leniently and positions the session at step 0.
     *
     * @param coordinator a coordinator for this session's exclusive use
     * @param header the header of the schedule that the events come from
     */
    public DebugSession(Coordinator coordinator, Target target, Header header, List<Event> events) {
        origin = events.isEmpty() ? ScheduleOrigin.WRITTEN : ScheduleOrigin.EDITED;
        this.coordinator = coordinator;
        this.target = target;
        this.header = header;
        timeline = execute(replayOf(List.of(), events));
    }

    /** Returns the whole execution. */
    public Timeline timeline() {
        return timeline;
    }

    /** Returns the position: the number of steps before it. */
    public int position() {
        return position;
    }

    /** Returns the number of changes so far. */
    public int edits() {
        return edits;
    }

    /** Returns the names of the nodes. */
    public List<String> nodes() {
        return target.nodes();
    }

    /** Throws a {@link DebuggerException} if the node is unknown. */
    public void checkNode(String name) {
        if (!nodes().contains(name)) {
            throw new DebuggerException("unknown node '" + name + "'" + StopParser.hint(name, nodes()));
        }
    }

    public Header header() {
        return header;
    }

    /** Moves to the position after a step. */
    public void goTo(int step) {
        if (step < 0 || step > timeline.size()) {
            throw new DebuggerException("step " + step + " is out of range; the last step is " + timeline.size());
        }
        position = step;
    }

    /**
     * Moves forward to the first step that matches a stop condition.
     *
     * @return the condition, or null if no step matches, in which case the position is unchanged
     */
    public Stop goForward(List<Stop> stops, int maxSteps) {
        int last = (int) Math.min(timeline.size(), (long) position + maxSteps);
        for (int step = position + 1; step <= last; step++) {
            for (Stop stop : stops) {
                if (stop.matches(timeline, step)) {
                    position = step;
                    return stop;
                }
            }
        }
        return null;
    }

    /** Moves back to the nearest earlier step that matches a stop condition. Returns false if there is none. */
    public boolean goBack(Stop stop) {
        for (int step = position - 1; step > 0; step--) {
            if (stop.matches(timeline, step)) {
                position = step;
                return true;
            }
        }
        return false;
    }

    /** Returns true if the execution uses simulated time, where a schedule contains only interventions. */
    public boolean timed() {
        return header.timing().simulated();
    }

    /** Returns a strategy that replays {@code exact} strictly, then {@code rest} leniently. */
    private DebugStrategy replayOf(List<Event> exact, List<Event> rest) {
        if (!timed()) {
            return new UntimedDebugStrategy(exact, null, 0, rest);
        }
        List<Event> all = new ArrayList<>(exact);
        all.addAll(rest);
        return TimedDebugStrategy.following(all, exact.size(), Integer.MAX_VALUE);
    }

    /** Returns the pending items at the current position. */
    public List<PendingItem> pending() {
        return inspect(PendingList::of);
    }

    /** Reruns the execution up to the current position and returns the observer's result. */
    public <T> T inspect(Function<World, T> observer) {
        List<T> seen = new ArrayList<>();
        int[] steps = {0};
        DebugStrategy upToHere = timed()
                ? TimedDebugStrategy.following(timeline.remaining(0), 0, position)
                : UntimedDebugStrategy.exactly(timeline.chosen(position));
        executed(upToHere, (action, world) -> {
            steps[0]++;
            if (steps[0] == position) {
                checkSameOutput(world.history());
                seen.add(observer.apply(world));
            }
        });
        if (position == 0) {
            return observer.apply(coordinator.world());
        }
        if (seen.isEmpty()) {
            throw notRepeatable(position);
        }
        return seen.get(0);
    }

    /** Inserts events at the current position; later events are replayed if they are still possible. */
    public void perform(List<Event> events) {
        int kept = lastStepBefore(events.get(0));
        checkEditable(kept);
        List<Event> exact = new ArrayList<>(timeline.chosen(kept));
        int before = exact.size();
        exact.addAll(timed() ? events.stream().map(this::timed).toList() : events);
        List<Event> rest = timeline.remaining(kept).stream()
                .takeWhile(event -> !exact.getLast().last() || !event.last())
                .toList();
        DebugStrategy replay = replayOf(exact, rest);
        Timeline changed = execute(replay);
        if (replay.divergedAt() >= before) {
            throw new DebuggerException("'" + events.get(replay.divergedAt() - before).line()
                    + "' is not possible here" + (replay.blockedReason() == null ? "" : ": " + replay.blockedReason())
                    + "; 'pending' lists the possible deliveries");
        }
        replace(changed, timed() ? Math.max(0, changed.stepChosen(exact.size()) - position) : events.size());
    }

    /** Returns the step after which to insert an event: the position, or the last step before the event's time. */
    private int lastStepBefore(Event event) {
        int step = position;
        while (timed() && step < timeline.size() && timeline.step(step + 1).nanos() < event.atNanos()
                && !(event.last() && timeline.step(step + 1).event().last())) {
            step++;
        }
        return step;
    }

    /** Stamps an event with the current simulated time, unless it already has a time. */
    private At timed(Event event) {
        long now = position == 0 ? 0 : timeline.step(position).nanos();
        long next = position == timeline.size() ? now : timeline.step(position + 1).nanos();
        return switch (event) {
            case At at when at.nanos() < now -> throw new DebuggerException("the time is already "
                    + Form.seconds(now) + "; go back to before " + Form.seconds(at.nanos()) + " first");
            case At at -> at;
            case Handover _,Boot _,Arrive _ -> throw new DebuggerException(
                    "in simulated time, messages, timers and tasks run at their due times;"
                            + " to reorder them, use an event like 'delay n1 -> n2 1s' or 'pause n1 1s'");
            default -> new At(next > now ? SimulatedTime.roundest(now, next) : now, event);
        };
    }

    /**
     * Lets a strategy choose the next steps, without changing the position.
     *
     * @return the number of steps that the strategy chose
     */
    public int explore(long seed, int steps) {
        FuzzSettings settings = FreshExecutions.BY_DEFAULT.settings().apply(target);
        Rng rng = Rng.ofExecution(seed, 0);
        return explore(timed()
                ? Round.endless(settings, target.preferences().reaction(), rng)
                : new RandomStrategy(settings, rng), steps);
    }

    int explore(Strategy chooser, int steps) {
        checkEditable(position);
        DebugStrategy replay = timed()
                ? TimedDebugStrategy.exploring(timeline.remaining(0), chooser, position, steps)
                : new UntimedDebugStrategy(timeline.chosen(position), chooser, steps, timeline.remaining(position));
        replace(execute(replay), 0);
        return replay.fuzzedSteps();
    }

    private void checkEditable(int step) {
        List<Event> chosen = timeline.chosen(step);
        Event latest = chosen.isEmpty() ? null : chosen.getLast();
        if (latest != null && latest.last()) {
            throw new DebuggerException("no events can be inserted after '" + latest.line() + "'; go back to an"
                    + " earlier step to change the execution");
        }
    }

    /** Returns the event that ends all faults. */
    public Event beginRecovery() {
        int millis = target.recoveryMillis();
        return new BeginRecovery(millis > 0 ? millis : DEFAULT_RECOVERY_MILLIS);
    }

    /** Removes the next events from the script; later events are replayed if they are still possible. */
    public List<Event> skip(int count) {
        List<Event> remaining = timeline.remaining(position);
        if (remaining.isEmpty()) {
            throw new DebuggerException("there is no event to skip: the schedule ends here");
        }
        List<Event> skipped = remaining.subList(0, Math.min(count, remaining.size()));
        follow(remaining.subList(skipped.size(), remaining.size()));
        return skipped;
    }

    /** Removes all later events and returns how many were removed. */
    public int forget() {
        int count = timeline.remaining(position).size();
        follow(List.of());
        return count;
    }

    private void follow(List<Event> rest) {
        replace(execute(replayOf(rest.isEmpty() ? eventsUpToPosition() : timeline.chosen(position), rest)), 0);
    }

    /** Returns the events of an execution that ends at the current position. */
    private List<Event> eventsUpToPosition() {
        List<Event> events = new ArrayList<>(timeline.chosen(position));
        if (timed() && (events.isEmpty() || !events.getLast().last())) {
            events.add(timed(new End()));
        }
        return events;
    }

    /** Reruns the execution; the steps before the current position must be the same. */
    private Timeline execute(DebugStrategy replay) {
        ExecutionRecorder recorder = new ExecutionRecorder();
        Outcome outcome = executed(replay, recorder);
        List<StepRecord> steps = recorder.record().steps();
        Timeline made = new Timeline(steps, replay.script(steps), outcome);
        for (int step = 1; step <= position; step++) {
            if (step > made.size() || !made.step(step).sameAs(timeline.step(step))) {
                throw notRepeatable(step);
            }
        }
        return made;
    }

    /** Checks that the same messages, timers and tasks were created again. */
    private void checkSameOutput(History history) {
        List<Pending> created = history.created();
        int index = 0;
        for (int step = 1; step <= position; step++) {
            for (Event event : timeline.step(step).output().sent()) {
                if (index == created.size() || !created.get(index).toEvent().equals(event)) {
                    throw notRepeatable(step);
                }
                index++;
            }
        }
    }

    /** Runs an execution. An exception from the scenario or an unknown command leaves the session unchanged. */
    private Outcome executed(Strategy strategy, StepListener listener) {
        interrupted = false;
        coordinator.goPast(header.checks().goesPast());
        coordinator.endAt(header.violation());
        Outcome outcome;
        try {
            outcome = coordinator.run(header.seed(), world -> interrupted ? null : strategy.choose(world), listener);
        } catch (HookError | UnknownCommandException error) {
            throw new DebuggerException(error.getMessage());
        }
        if (interrupted) {
            throw new DebuggerException("interrupted; nothing has changed");
        }
        return outcome;
    }

    /** Aborts the running execution, if there is one; any thread may call this method. */
    public void interrupt() {
        interrupted = true;
    }

    private void replace(Timeline changed, int done) {
        if (changed.size() < position + done) {
            throw new DebuggerException("nothing can follow step " + changed.size() + ", which ended the execution ("
                    + ending(changed) + "); " + continuationHint(changed));
        }
        timeline = changed;
        position += done;
        edits++;
    }

    private static UnrepeatableException notRepeatable(int step) {
        return new UnrepeatableException("step " + step + " differed when it was rerun: the target is not"
                + " deterministic; 'heddle audit' shows the first difference");
    }

    /**
     * Returns the events up to the current position as a schedule, after replaying it strictly.
     *
     * @return the schedule; its header names the violation at the end, if there is one
     */
    public Schedule saved() {
        List<Event> events = eventsUpToPosition();
        DebugStrategy replay = replayOf(events, List.of());
        Outcome outcome = executed(replay, StepListener.NONE);
        if (replay.divergedAt() >= 0) {
            throw notRepeatable(replay.divergedAt() + 1);
        }
        Violation violation = outcome instanceof Outcome.Violated violated ? violated.violation() : null;
        return new Schedule(header.withViolation(violation == null ? "" : violation.signature()), events);
    }

    /**
     * Returns the origin of the schedules that this session saves. Even without edits, the user has chosen where they
     * end.
     */
    public ScheduleOrigin origin() {
        return origin;
    }

    /** Describes the outcome of an execution. */
    public static String ending(Timeline timeline) {
        if (timeline.outcome() instanceof Outcome.Violated violated) {
            return violated.violation().invariant() + " violated";
        } else if (timeline.outcome() instanceof Outcome.Unsupported rejected) {
            return "unsupported: " + rejected.uncontrolled().what();
        }
        return "no violation";
    }

    /** Returns a hint on how to continue from the end of an execution. */
    public static String continuationHint(Timeline timeline) {
        boolean over =
                timeline.outcome() instanceof Outcome.Violated || timeline.outcome() instanceof Outcome.Unsupported;
        return over
                ? "'back' returns to the previous step, and 'pending' lists other events"
                : "go back, or add an event ('pending' lists the possible deliveries)";
    }
}
