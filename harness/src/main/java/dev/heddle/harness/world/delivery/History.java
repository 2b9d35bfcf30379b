package dev.heddle.harness.world.delivery;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.Intervention;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The record of an execution. It contains references only; strings are created on demand. */
public final class History {
    private static final int RECENT_EVENTS = 10_000;

    private final ArrayList<Action> performed = new ArrayList<>();
    private final ArrayList<Pending> created = new ArrayList<>();
    private final ArrayList<Response> responses = new ArrayList<>();
    private final Set<String> faultMoves = new LinkedHashSet<>();
    /** The number of messages, timers and tasks created before the current step. */
    private int createdBeforeStep;
    private @Nullable Consumer<Pending> watcher;
    private @Nullable Consumer<Action> stepWatcher;
    private int size;
    private boolean forgets;
    private int maxKept;
    private boolean persisted;
    private long steps;
    private @Nullable Action current;
    private boolean currentIsChosen;

    public void clear() {
        performed.clear();
        created.clear();
        responses.clear();
        faultMoves.clear();
        persisted = false;
        createdBeforeStep = 0;
        size = 0;
        forgets = false;
        maxKept = Integer.MAX_VALUE;
    }

    /**
     * Stops retaining messages, timers and tasks in this execution, so that it can have millions of steps. Their
     * causes and occurrences are then unknown, and the execution cannot be recorded.
     */
    public void forget() {
        forgets = true;
    }

    /** Makes the first step that begins with this many messages, timers and tasks {@link #forget}. */
    public void forgetAfter(int count) {
        maxKept = count;
    }

    /** Returns true if the current step cannot be recorded, nor any later one. */
    public boolean forgets() {
        return forgets;
    }

    /** @param chosen false if the step ran automatically, and was not chosen by a strategy */
    public void performed(Action action, boolean chosen) {
        createdBeforeStep = size;
        forgets |= size >= maxKept;
        steps++;
        current = action;
        currentIsChosen = chosen;
        if (chosen) {
            performed.add(action);
        }
        if (stepWatcher != null) {
            stepWatcher.accept(action);
        }
    }

    /** Sets the listener that receives the action of each step, before it takes effect. */
    public void watchSteps(Consumer<Action> listener) {
        stepWatcher = listener;
    }

    /** Returns a number that changes with each step. */
    public long steps() {
        return steps;
    }

    /**
     * Returns the action of the current step, or its {@link Arrival} if the message or timer has only reached a
     * mailbox.
     */
    public @Nullable Action current() {
        return current;
    }

    /** Records that the current step put its message or timer into a mailbox without handling it. */
    void onlyArrived(Pending pending) {
        if (current == pending) {
            current = new Arrival(pending);
            if (currentIsChosen) {
                performed.set(performed.size() - 1, current);
            }
        }
    }

    /** Records an action as if it had been chosen before the current step. */
    public void insertBeforeStep(Action action) {
        performed.add(performed.size() - (currentIsChosen ? 1 : 0), action);
    }

    /** Replaces the action of a recorded intervention. */
    public void amend(Action recorded, Action amended) {
        for (int i = performed.size() - 1; i >= 0; i--) {
            if (performed.get(i) instanceof Intervention timed && timed.action() == recorded) {
                performed.set(i, new Intervention(timed.nanos(), amended));
                return;
            }
        }
    }

    /** Returns true if a strategy chose the current step, and false if it ran automatically. */
    public boolean isCurrentChosen() {
        return currentIsChosen;
    }

    /** Reports each message, timer and task that is created from now on, even if it is not kept. */
    public void watch(Consumer<Pending> listener) {
        watcher = watcher == null ? listener : watcher.andThen(listener);
    }

    void created(Pending pending) {
        size++;
        if (watcher != null) {
            watcher.accept(pending);
        }
        if (!forgets) {
            created.add(pending);
        }
    }

    /** Returns the number of messages, timers and tasks that the current step has created. */
    public int createdInStep() {
        return size - createdBeforeStep;
    }

    public void responded(Response response) {
        responses.add(response);
    }

    /** Returns the number of messages, timers and tasks created so far. */
    public int size() {
        return size;
    }

    /** Returns all messages, timers and tasks in the order in which they were created. */
    public List<Pending> created() {
        return Collections.unmodifiableList(created);
    }

    /** Returns the name of the actor or thread that has got most of the latest messages, timers and tasks. */
    public Optional<String> busiestReceiver() {
        SortedMap<String, Integer> counts = new TreeMap<>();
        for (Pending pending : created.subList(Math.max(0, created.size() - RECENT_EVENTS), created.size())) {
            counts.merge(pending.receiver().name(), 1, Integer::sum);
        }
        return counts.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
    }

    /** Returns the replies to clients, in order. */
    public List<Response> responses() {
        return Collections.unmodifiableList(responses);
    }

    /**
     * Returns the chosen actions as events, without the steps of the recovery phase. Another thread may call this while
     * the last step hangs, because the method reads only what was created before that step.
     */
    public List<Event> events() {
        List<Event> events = new ArrayList<>(performed.size());
        for (int i = 0; i < performed.size(); i++) {
            events.add(performed.get(i).toEvent());
        }
        return events;
    }

    /** Records the name of a fault that the search has injected. */
    public void choseFault(String move) {
        faultMoves.add(move);
    }

    /** Returns the names of the faults that the search injected in this execution. */
    public Set<String> faultMoves() {
        return Collections.unmodifiableSet(faultMoves);
    }

    public void persisted() {
        persisted = true;
    }

    public boolean hasPersisted() {
        return persisted;
    }
}
