package dev.heddle.harness.inject.command;

import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.support.text.RequestKinds;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The kinds of command in a workload, and the replies that count as a success.
 *
 * @param statuses the HTTP statuses that the scenario has declared, by the name of a kind of command or call
 */
public record RequestCatalog(List<CommandKind> entries, Map<String, Integer> statuses) {
    public static final RequestCatalog EMPTY = new RequestCatalog(List.of(), Map.of());
    /** The attempts to draw a command of a given kind. Much rarer kinds do not occur in a catalog's samples. */
    private static final int MAX_DRAWS = 2_000;

    public RequestCatalog {
        entries = List.copyOf(entries);
        statuses = Collections.unmodifiableMap(new TreeMap<>(statuses));
    }

    /** Returns the names of the kinds that must succeed, sorted. */
    public List<String> kinds() {
        return entries.stream().filter(kind -> kind.need() != CommandKind.Need.NOTHING).map(CommandKind::name)
                .distinct().sorted().toList();
    }

    /** Returns the {@linkplain CommandKind#pattern pattern} of a command, or empty if the catalog does not list it. */
    public Optional<String> kindOf(String command) {
        String own = RequestKinds.of(command);
        for (CommandKind kind : entries) {
            if (kind.pattern().equals(own)) {
                return Optional.of(own);
            }
        }
        return entries.stream().map(CommandKind::pattern).filter(general -> RequestKinds.covers(general, own))
                .findFirst();
    }

    /** Returns the most specific entry for a command. */
    Optional<CommandKind> entryFor(String command, Predicate<String> isReceiver) {
        return kindOf(command).flatMap(pattern -> entries.stream()
                .filter(kind -> kind.pattern().equals(pattern) && kind.includes(command, isReceiver))
                .max(Comparator.comparing(CommandKind::isVariant)));
    }

    /**
     * Returns true if a reply has the status that is declared for exactly this kind. Without one, any ordinary success
     * counts, and so does the status of a declaration with a wildcard that fits.
     */
    public boolean isSuccess(String kind, Reply reply) {
        if (statuses.containsKey(kind)) {
            return statuses.get(kind) == reply.status();
        }
        return (!reply.error() && !reply.rejection()) || declares(kind, reply.status());
    }

    /** Returns true if the scenario has declared a status for a kind, or for a pattern that fits the kind. */
    public boolean declares(String kind, int status) {
        return statuses.entrySet().stream().filter(entry -> entry.getValue() == status).map(Map.Entry::getKey)
                .anyMatch(declared -> declared.equals(kind)
                        || RequestKinds.covers(RequestKinds.withWordsAsIds(declared), kind));
    }

    /** Draws commands until one has the kind with the given name. Gives up at some point, and returns the last draw. */
    public Workload.Draw draw(String kind, Supplier<Workload.Draw> commands) {
        Workload.Draw draw = commands.get();
        for (int i = 1; i < MAX_DRAWS && draw != null && !nameOf(draw).equals(Optional.of(kind)); i++) {
            draw = commands.get();
        }
        return draw;
    }

    /** Returns the name of a command's kind, or empty if the catalog does not list it. */
    public Optional<String> nameOf(Workload.Draw command) {
        return entryFor(command.text(), command.receivers()).map(CommandKind::name);
    }
}
