package dev.heddle.runner.search;

import dev.heddle.runner.UsageException;
import dev.heddle.runner.result.SearchPlan;
import java.util.List;
import java.util.function.Consumer;

/** Connects processes that share a search. {@code heddle-join.jar} implements it. */
public interface Joining {
    /** The environment variable that holds the secret shared by all processes in a search. */
    String SECRET = "HEDDLE_JOIN_SECRET";

    /**
     * Connects to the processes on the given hosts, or starts a search if there are none.
     *
     * @param hosts names or addresses, each with an optional port; or the single word {@code kubernetes}
     * @param address the local address to bind, with an optional port; {@code *} is a wildcard, as in {@code 10.0.0.*}
     * @param notes receives a note when a process joins or leaves
     * @throws UsageException if the secret is missing, a host does not exist, the address cannot be used, or the
     *     other processes have different settings
     */
    SharedSearch join(List<String> hosts, String address, SearchPlan settings, Consumer<String> notes);

    /** A search that several processes share. */
    interface SharedSearch extends Distribution, AutoCloseable {
        /** Leaves the search. The other processes take over its unfinished executions. */
        @Override
        void close();
    }
}
