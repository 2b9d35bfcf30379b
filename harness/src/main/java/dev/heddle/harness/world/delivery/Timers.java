package dev.heddle.harness.world.delivery;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The armed timers. Their order is the same in every run, but otherwise arbitrary. */
public final class Timers {
    private final List<Timer> armed = new ArrayList<>();
    /** The armed timers in the order in which they are due. It is empty unless time is simulated. */
    private final NavigableSet<Timer> byDueTime = new TreeSet<>((a, b) -> a.dueNanos != b.dueNanos
            ? Long.compare(a.dueNanos, b.dueNanos) : Long.compare(a.serial, b.serial));

    /** The scheduled timers that have {@linkplain Timer#slackNanos slack}. */
    private final List<Timer> withSlack = new ArrayList<>();

    private final Queue<DelayedTask> delayedTasks =
            new PriorityQueue<>(Comparator.comparingLong(DelayedTask::dueNanos));

    /** The names of the {@linkplain SlowTimer slow timers} that have fired. */
    private final Set<String> fired = new HashSet<>();

    /** A task in a scheduled executor, whose thread has a timer only for the earliest of its tasks. */
    public record DelayedTask(Endpoint owner, long delayNanos, long dueNanos, BooleanSupplier isPending) {
        Optional<SlowTimer> asSlow() {
            if (!SlowTimer.isSlow(delayNanos)) {
                return Optional.empty();
            }
            // Frameworks wrap their tasks, so only the delay tells them apart.
            long seconds = Math.round((double) delayNanos / TimeUnit.SECONDS.toNanos(1));
            return Optional.of(new SlowTimer(owner, "a task scheduled in " + seconds + "s", delayNanos, dueNanos));
        }
    }

    public void addDelayed(DelayedTask task, long nowNanos) {
        removeTasksBefore(nowNanos);
        delayedTasks.add(task);
    }

    private void removeTasksBefore(long nanos) {
        while (!delayedTasks.isEmpty() && delayedTasks.element().dueNanos < nanos) {
            delayedTasks.remove().asSlow().ifPresent(slow -> fired.add(slow.name()));
        }
    }

    /** Returns the slow timers and delayed tasks that have yet to fire, in an order that is the same in every run. */
    public List<SlowTimer> slow(long nowNanos) {
        Stream<SlowTimer> tasks = delayedTasks.stream()
                .filter(task -> task.dueNanos >= nowNanos && task.isPending.getAsBoolean())
                .flatMap(task -> task.asSlow().stream());
        return Stream.concat(armed.stream().flatMap(timer -> timer.asSlow().stream()), tasks).toList();
    }

    /** Returns the names of the slow timers and delayed tasks that have fired, in no particular order. */
    public Set<String> slowFired(long nowNanos) {
        removeTasksBefore(nowNanos);
        return Set.copyOf(fired);
    }

    /** Returns the time of the application's last timer or delayed task that is due by a limit, or 0. */
    public long lastOfApplicationBy(long limitNanos) {
        LongStream ofTimers = armed.stream().filter(Timers::mayServeApplication).mapToLong(Timer::deadlineNanos);
        LongStream ofTasks =
                delayedTasks.stream().filter(task -> task.isPending.getAsBoolean()).mapToLong(DelayedTask::dueNanos);
        return LongStream.concat(ofTimers, ofTasks).filter(nanos -> nanos <= limitNanos).max().orElse(0);
    }

    private static boolean mayServeApplication(Timer timer) {
        if (timer.owner().isOnServer() && !timer.owner().requireNode().isClient()) {
            return false;
        }
        // A library's one-shot timer may be a delay, a backoff or a timeout that the application asked for.
        return timer.startedByApplication || !timer.isPeriodic();
    }

    public int size() {
        return armed.size();
    }

    public Timer get(int i) {
        return armed.get(i);
    }

    public List<Timer> all() {
        return List.copyOf(armed);
    }

    void add(Timer timer) {
        assert !timer.armed() : "a timer is armed twice";
        timer.index = armed.size();
        armed.add(timer);
    }

    /** Records that an armed timer has been assigned its due time. Only {@link #reschedule} may change it. */
    void schedule(Timer timer) {
        byDueTime.add(timer);
        if (timer.slackNanos() > 0) {
            withSlack.add(timer);
        }
    }

    /** Returns a timer with slack that must fire before another step of its node at the given time, or null. */
    @Nullable
    Timer overdueBefore(Pending step, long nanos) {
        for (int i = 0; i < withSlack.size(); i++) {
            Timer timer = withSlack.get(i);
            if (timer != step && timer.owner().node() == step.receiver().node() && timer.deadlineNanos <= nanos) {
                return timer;
            }
        }
        return null;
    }

    void reschedule(Timer timer, long dueNanos) {
        byDueTime.remove(timer);
        timer.dueNanos = dueNanos;
        byDueTime.add(timer);
    }

    /** Returns the {@linkplain #schedule scheduled} timers, earliest first. */
    Iterable<Timer> byDueTime() {
        return byDueTime;
    }

    void fire(Timer timer) {
        remove(timer);
        timer.asSlow().ifPresent(slow -> fired.add(slow.name()));
    }

    public void remove(Timer timer) {
        assert timer.armed() : "a timer is removed although it is not armed";
        Timer last = armed.removeLast();
        if (last != timer) {
            armed.set(timer.index, last);
            last.index = timer.index;
        }
        timer.index = -1;
        byDueTime.remove(timer);
        if (timer.slackNanos() > 0) {
            withSlack.remove(timer);
        }
    }

    void removeAll(Node node) {
        for (int i = size() - 1; i >= 0; i--) {
            if (armed.get(i).owner().node() == node) {
                remove(armed.get(i));
            }
        }
    }

    void clear() {
        armed.forEach(timer -> timer.index = -1);
        armed.clear();
        byDueTime.clear();
        withSlack.clear();
        delayedTasks.clear();
        fired.clear();
    }

    void assertConsistent() {
        assert byDueTime.isEmpty() || byDueTime.size() == size() : "a timer's due time changed while it was armed";
        for (int i = 0; i < size(); i++) {
            assert armed.get(i).index == i : "a timer's index does not match its position in the list of armed timers";
            assert armed.get(i).owner().node().up() : "a timer is still armed although its node has crashed";
        }
    }

    /** Returns the timer that is due first (the one armed first if there are several), or null. */
    @Nullable
    Timer earliest() {
        Timer earliest = null;
        for (Timer timer : armed) {
            if (earliest == null || expiresBefore(timer, earliest)) {
                earliest = timer;
            }
        }
        return earliest;
    }

    private static boolean expiresBefore(Timer timer, Timer other) {
        if (timer.deadlineNanos() != other.deadlineNanos()) {
            return timer.deadlineNanos() < other.deadlineNanos();
        }
        return timer.serial < other.serial;
    }
}
