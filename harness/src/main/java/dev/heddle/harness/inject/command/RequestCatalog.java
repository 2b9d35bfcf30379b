package dev.heddle.harness.inject.command;

import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.support.text.RequestKinds;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The {@linkplain RequestKinds kinds} of command in a workload, and the replies that count as a success.
 *
 * @param asked the kinds that contain a reply address, and so cannot succeed without a reply
 * @param statuses the HTTP statuses that the scenario has declared, by kind of command or call
 */
public record RequestCatalog(List<String> kinds, Set<String> asked, Map<String, Integer> statuses) {
    public static final RequestCatalog EMPTY = new RequestCatalog(List.of(), Set.of(), Map.of());
    /** The attempts to draw a command of a given kind. Much rarer kinds do not occur in a catalog's samples. */
    private static final int MAX_DRAWS = 2_000;

    public RequestCatalog {
        kinds = List.copyOf(kinds);
        asked = Set.copyOf(asked);
        statuses = Collections.unmodifiableMap(new TreeMap<>(statuses));
    }

    /** Returns the kind of a command, or empty if the catalog does not list it. */
    public Optional<String> kindOf(String command) {
        return closest(kinds, RequestKinds.of(command));
    }

    /** Returns true if a reply has the declared status or, if there is none, is neither an error nor a rejection. */
    public boolean isSuccess(String kind, Reply reply) {
        return closest(statuses.keySet(), kind).map(declared -> statuses.get(declared) == reply.status())
                .orElse(!reply.error() && !reply.rejection());
    }

    private static Optional<String> closest(Collection<String> candidates, String kind) {
        if (candidates.contains(kind)) {
            return Optional.of(kind);
        }
        return candidates.stream().filter(general -> RequestKinds.covers(general, kind)).findFirst();
    }

    /** Draws commands until one has the given kind. Gives up at some point, and returns the last draw. */
    public Workload.Draw draw(String kind, Supplier<Workload.Draw> commands) {
        Workload.Draw draw = commands.get();
        for (int i = 1; i < MAX_DRAWS && draw != null && !kindOf(draw.text()).equals(Optional.of(kind)); i++) {
            draw = commands.get();
        }
        return draw;
    }
}
