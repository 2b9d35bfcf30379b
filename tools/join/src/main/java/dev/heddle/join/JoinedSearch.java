package dev.heddle.join;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.search.ExecutionQueue;
import dev.heddle.harness.search.SearchOptions;
import dev.heddle.harness.search.Tally;
import dev.heddle.harness.search.watchdog.WallClock;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.report.json.JsonMapper;
import dev.heddle.runner.search.Joining.SharedSearch;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** A search that this process shares with others. */
final class JoinedSearch implements SharedSearch {
    private static final long PUBLISH_NANOS = 1_000_000_000L;
    /** The increase in the publishing interval per connected process. */
    private static final long PUBLISH_NANOS_EACH = 20_000_000L;
    private static final long POLL_MILLIS = 20;
    private static final int MAX_LINES = 20;

    private final HazelcastInstance hazelcast;
    /** Identifies the search by its settings. */
    private final String id;
    /** The status line of each current or former process, by process id. */
    private final IMap<String, String> statusLines;
    private Members members;
    private SharedQueue queue;
    private long publishedNanos;
    private List<String> lines = List.of();
    private Optional<SharedProgress> restored = Optional.empty();

    /**
     * The stored form of a {@link SharedProgress}. A search whose processes have all ended goes on from it as if it had
     * only lost some of them: their unfinished blocks are run again.
     *
     * @param statuses the parts of the results, each a {@link Part} as JSON
     */
    private record SharedCheckpoint(Position position, SortedMap<String, String> statuses) {
        static SharedCheckpoint of(SharedProgress progress) {
            return new SharedCheckpoint(new Position(progress.state()),
                    new TreeMap<>(Map.of("all", JsonMapper.DEFAULT.write(new Part(progress.results())))));
        }

        SharedProgress progress() {
            return new SharedProgress(position.state, statuses.values().stream()
                    .map(text -> JsonMapper.DEFAULT.read(text, Part.class).tally).reduce(Tally.NONE, Tally::plus));
        }
    }

    private record Position(SearchState state) {}

    private record Part(Tally tally) {}

    JoinedSearch(HazelcastInstance hazelcast, String id) {
        this.hazelcast = hazelcast;
        this.id = id;
        statusLines = hazelcast.getMap("lines " + id);
    }

    @Override
    public ExecutionQueue queue(SearchOptions options) {
        SharedProgress start = restored.orElse(new SharedProgress(SearchState.begin(options.executions()), Tally.NONE));
        members = new Members(hazelcast, "state " + id, start.with(state -> state.upTo(options.executions())));
        queue = new SharedQueue(members, options);
        return queue;
    }

    @Override
    public String sharedState() {
        return JsonMapper.DEFAULT.write(SharedCheckpoint.of(queue.resumable()));
    }

    @Override
    public void restore(String sharedState) {
        restored = Optional.of(JsonMapper.DEFAULT.read(sharedState, SharedCheckpoint.class).progress());
    }

    /** A block has the trials and the random executions of its numbers, so the trials cannot start again alone. */
    @Override
    public void inherit(String sharedState) {
        restore(sharedState);
        Tally outdated = Tally.of(new Remark(Remark.Topic.OUTDATED, "ran blocks that a joined search cannot repeat"));
        restored = restored.map(earlier -> new SharedProgress(earlier.state(), earlier.results().plus(outdated)));
    }

    @Override
    public Tally total(Tally own) {
        return queue.results();
    }

    @Override
    public List<String> processes(Tally own) {
        Set<String> running = members.running();
        long period = PUBLISH_NANOS + PUBLISH_NANOS_EACH * running.size();
        if (lines.isEmpty() || WallClock.nanos() - publishedNanos > period) {
            publishedNanos = WallClock.nanos();
            Members.connected(() -> statusLines.put(members.id(), statusLine(own)), null);
            Map<String, String> published = Members.connected(() -> statusLines.getAll(running), Map.of());
            lines = new ArrayList<>(published.values().stream().sorted().limit(MAX_LINES).toList());
            if (running.size() > MAX_LINES) {
                lines.add("and " + (running.size() - MAX_LINES) + " more");
            }
        }
        return lines;
    }

    private String statusLine(Tally own) {
        return String.format(Locale.ROOT, "%s  %s, %.0f/s%s", Members.address(hazelcast.getCluster().getLocalMember()),
                Quantity.of(own.executions(), "execution"), own.executions() / Math.max(1e-3, own.nanos() / 1e9),
                queue.kinds().isEmpty() ? "" : ", found " + String.join(", ", queue.kinds()));
    }

    @Override
    public Optional<String> lostExecutions() {
        return queue.lostExecutions();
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
