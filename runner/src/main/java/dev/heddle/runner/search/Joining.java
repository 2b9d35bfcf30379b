package dev.heddle.runner.search;

import dev.heddle.runner.UsageException;
import java.util.List;
import java.util.function.Consumer;

/** Connects processes that share a search. {@code heddle-join.jar} implements it. */
public interface Joining {
    /** The environment variable with the secret that all processes of a search share. */
    String SECRET = "HEDDLE_JOIN_SECRET";

    /**
     * Connects to the processes on some hosts, or begins a search if there are none.
     *
     * @param hosts names or addresses, each with an optional port; or the one word {@code kubernetes}
     * @param address the local address to bind, with an optional port; {@code *} is a wildcard, as in {@code 10.0.0.*}
     * @param notes receives a remark when a process joins or leaves
     * @throws UsageException if the secret is missing, a host does not exist, the address cannot be used, or the
     *     others have other settings
     */
    SharedSearch join(List<String> hosts, String address, SearchPlan settings, Consumer<String> notes);

    /** A search that several processes share. */
    interface SharedSearch extends Distribution, AutoCloseable {
        /** Leaves the search. The others take over the unfinished executions of this process. */
        @Override
        void close();
    }
}
