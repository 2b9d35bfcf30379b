package dev.heddle.join;

import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.core.OperationTimeoutException;
import com.hazelcast.map.IMap;
import dev.heddle.report.json.JsonMapper;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The processes in a shared search, and their shared state. */
final class Members {
    /** The name of the attribute that identifies a process, even after a network partition. */
    static final String ID = "id";

    private static final String STATE = "state";

    private final HazelcastInstance hazelcast;
    private final IMap<String, String> search;
    private final String id;
    /** The last state that this process has seen, and its text. Most polls find it unchanged, and change nothing. */
    private SharedProgress last;
    private String lastText;

    /**
     * @param search the search's id. It keeps searches apart if processes each started their own before connecting.
     * @param begin the initial state, used if the search is new
     */
    Members(HazelcastInstance hazelcast, String search, SharedProgress begin) {
        this.hazelcast = hazelcast;
        this.search = hazelcast.getMap(search);
        id = hazelcast.getCluster().getLocalMember().getAttribute(ID);
        last = begin;
        lastText = JsonMapper.DEFAULT.write(begin);
    }

    /** Returns the id of this process. */
    String id() {
        return id;
    }

    static String address(Member member) {
        return member.getSocketAddress().getAddress().getHostAddress() + ":" + member.getAddress().getPort();
    }

    /** Returns the ids of all connected processes, including this process. */
    Set<String> running() {
        return connected(() -> hazelcast.getCluster().getMembers().stream()
                .map(member -> member.getAttribute(ID))
                .collect(Collectors.toSet()), Set.of(id));
    }

    /** Returns the operation's result, or the fallback if Hazelcast has shut down or times out. */
    static <T> T connected(Supplier<T> operation, T otherwise) {
        try {
            return operation.get();
        } catch (HazelcastInstanceNotActiveException | OperationTimeoutException e) {
            return otherwise;
        }
    }

    /**
     * Updates the shared state atomically. Restores lost state from the local copy. A disconnected process continues
     * alone.
     *
     * @param change may be called several times
     */
    synchronized SharedProgress update(UnaryOperator<SharedProgress> change) {
        while (true) {
            String old = connected(() -> search.get(STATE), lastText);
            if (old != null && !old.equals(lastText)) {
                last = JsonMapper.DEFAULT.read(old, SharedProgress.class);
                lastText = old;
            }
            SharedProgress changed = change.apply(last);
            String text = changed.equals(last) ? lastText : JsonMapper.DEFAULT.write(changed);
            boolean done = text.equals(old) || connected(
                    () -> old == null ? search.putIfAbsent(STATE, text) == null : search.replace(STATE, old, text),
                    !hazelcast.getLifecycleService().isRunning());
            if (done) {
                last = changed;
                lastText = text;
                return changed;
            }
        }
    }
}
