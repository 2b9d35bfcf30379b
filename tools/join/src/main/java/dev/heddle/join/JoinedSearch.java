package dev.heddle.join;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import dev.heddle.harness.search.ExecutionQueue;
import dev.heddle.harness.search.SearchOptions;
import dev.heddle.harness.search.Tally;
import dev.heddle.harness.search.watchdog.WallClock;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.report.json.JsonMapper;
import dev.heddle.runner.search.Joining.SharedSearch;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** A search that this process shares with others. */
final class JoinedSearch implements SharedSearch {
    private static final long PUBLISH_NANOS = 1_000_000_000L;
    /** The increase in the publishing interval per connected process. */
    private static final long PUBLISH_NANOS_EACH = 20_000_000L;
    private static final long FINAL_COUNTS_LIMIT_NANOS = 10_000_000_000L;
    /** The time after which each process has published the results of the blocks that it had finished. */
    private static final long PUBLISHED_NANOS = 5_000_000_000L;
    private static final long POLL_MILLIS = 20;
    private static final int MAX_LINES = 20;

    private final HazelcastInstance hazelcast;
    /** Identifies the search by its settings. */
    private final String id;
    /** The published status of each current or former process, by process id. */
    private final IMap<String, String> tallies;
    private Members members;
    private SharedQueue queue;
    private long publishedNanos;
    private List<String> lines = List.of();
    private Optional<SharedCheckpoint> restored = Optional.empty();
    /** The last position whose results are published, and the one that will follow it once it is old enough. */
    private Position confirmed;
    private Position unconfirmed;
    private long unconfirmedNanos;

    /** @param finished the number of finished executions, by process id */
    private record Position(SearchState state, SortedMap<String, Long> finished) {}

    /**
     * Everything that the processes share. A search whose processes have all ended goes on from it as if it had only
     * lost some of them: their blocks are run again, and their results still count.
     *
     * @param statuses the published statuses, by process id
     */
    private record SharedCheckpoint(Position position, SortedMap<String, String> statuses) {}

    /**
     * The progress that a process publishes.
     *
     * @param found the kinds of its failures
     * @param over true if the process has finished
     */
    private record Status(String address, List<String> found, Tally tally, boolean over) {
        String line() {
            return String.format(Locale.ROOT, "%s  %s, %.0f/s%s", address, Quantity.of(tally.executions(), "execution"),
                    tally.executions() / Math.max(1e-3, tally.nanos() / 1e9),
                    found.isEmpty() ? "" : ", found " + String.join(", ", found));
        }
    }

    JoinedSearch(HazelcastInstance hazelcast, String id) {
        this.hazelcast = hazelcast;
        this.id = id;
        tallies = hazelcast.getMap("tallies " + id);
    }

    @Override
    public ExecutionQueue queue(SearchOptions options) {
        SharedCheckpoint start = restored.orElse(new SharedCheckpoint(
                new Position(SearchState.begin(options.executions()), new TreeMap<>()), new TreeMap<>()));
        confirmed = start.position;
        unconfirmed = confirmed;
        unconfirmedNanos = WallClock.nanos();
        members = new Members(hazelcast, "state " + id, confirmed.state.upTo(options.executions()));
        members.restoreFinished(confirmed.finished);
        start.statuses.forEach((process, text) -> Members.connected(() -> tallies.putIfAbsent(process, text), null));
        queue = new SharedQueue(members, options);
        return queue;
    }

    @Override
    public String sharedState() {
        return sharedStateAt(WallClock.nanos());
    }

    /** Returns the current results and failures, with a position that is a little older, so that it lacks none. */
    String sharedStateAt(long nowNanos) {
        // The state is read first, so that the finished counts include all executions that it has marked as finished.
        SearchState state = members.update(current -> current);
        if (nowNanos - unconfirmedNanos >= PUBLISHED_NANOS) {
            confirmed = unconfirmed;
            unconfirmed = queue.isEnding(state) ? confirmed : new Position(state, members.finishedByProcess());
            unconfirmedNanos = nowNanos;
        }
        SortedMap<String, String> statuses = new TreeMap<>();
        Members.connected(tallies::entrySet, Set.<Map.Entry<String, String>>of())
                .forEach(process -> statuses.put(process.getKey(), process.getValue()));
        Position position = new Position(confirmed.state.withFailuresOf(state), confirmed.finished);
        return JsonMapper.DEFAULT.write(new SharedCheckpoint(position, statuses));
    }

    @Override
    public void restore(String sharedState) {
        restored = Optional.of(JsonMapper.DEFAULT.read(sharedState, SharedCheckpoint.class));
    }

    @Override
    public Tally soFar(Tally own) {
        publish(own, false);
        return sumOfAll(own);
    }

    private Tally sumOfAll(Tally own) {
        return read(tallies::values).stream().map(Status::tally).reduce(Tally::plus).orElse(own);
    }

    @Override
    public List<String> processes(Tally own) {
        Set<String> running = members.running();
        long period = PUBLISH_NANOS + PUBLISH_NANOS_EACH * running.size();
        if (lines.isEmpty() || WallClock.nanos() - publishedNanos > period) {
            publishedNanos = WallClock.nanos();
            publish(own, false);
            lines = new ArrayList<>(statuses(running).stream()
                    .map(Status::line)
                    .sorted()
                    .limit(MAX_LINES)
                    .toList());
            if (running.size() > MAX_LINES) {
                lines.add("and " + (running.size() - MAX_LINES) + " more");
            }
        }
        return lines;
    }

    private List<Status> statuses(Set<String> processes) {
        return read(() -> tallies.getAll(processes).values());
    }

    private static List<Status> read(Supplier<Collection<String>> published) {
        return Members.connected(published, List.of()).stream()
                .map(text -> JsonMapper.DEFAULT.read(text, Status.class)).toList();
    }

    private void publish(Tally own, boolean over) {
        String address = Members.address(hazelcast.getCluster().getLocalMember());
        String text = JsonMapper.DEFAULT.write(new Status(address, List.copyOf(queue.kinds()), own, over));
        Members.connected(() -> tallies.put(members.id(), text), null);
    }

    /** Waits up to ten seconds for the final counts of the other processes, because one may hang. */
    @Override
    public Tally total(Tally own) {
        publish(own, true);
        long startNanos = WallClock.nanos();
        while (!allOver() && WallClock.nanos() - startNanos < FINAL_COUNTS_LIMIT_NANOS) {
            sleep();
        }
        return sumOfAll(own);
    }

    @Override
    public Optional<String> lostExecutions() {
        return queue.lostExecutions();
    }

    private boolean allOver() {
        return statuses(members.running()).stream().allMatch(Status::over);
    }

    /** Sleeps for one polling interval. Notifications are not used, as they can be lost if their sender dies. */
    static void sleep() {
        try {
            Thread.sleep(POLL_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for other processes", e);
        }
    }

    HazelcastInstance hazelcast() {
        return hazelcast;
    }

    @Override
    public void close() {
        hazelcast.shutdown();
    }
}
