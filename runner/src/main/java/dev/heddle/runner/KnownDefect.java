package dev.heddle.runner;

import dev.heddle.harness.fault.Pause;
import dev.heddle.harness.fuzz.Find;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.strategy.Outcome;
import dev.heddle.harness.world.At;
import dev.heddle.minimizer.EventShape;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A defect of Akka or Pekko that docs/finds.md describes, with the signs by which a find is recognized as that defect.
 *
 * @param id the name in tables, and in the file of {@code --accept}
 * @param violation a regular expression that occurs in the headline of the violation
 * @param faults accepts the schedules that can show the defect
 */
public record KnownDefect(String id, String violation, Predicate<List<Event>> faults, String remedy) {

    /** The least time that a resolver with the recommended settings needs to decide. */
    private static final long DECISION_NANOS = TimeUnit.SECONDS.toNanos(20);
    /** The time for which a healed link is still reported as broken. */
    private static final long STALE_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final String AFTER = " after ";
    private static final Set<String> OF_CLUSTERS =
            Set.of("one-singleton", "one-entity", "majority-survives", "available", "reunited");
    private static final List<KnownDefect> ALL = List.of(
            new KnownDefect("two-crashes", "^majority-survives.*DownIndirectlyConnected",
                    events -> count(events, "crash|pause") > 1 && hasOnly(events, "crash|recover|pause"),
                    "none yet; restart nodes automatically (akka 32794)"),
            new KnownDefect("rolling-update", "^one-(singleton|entity)", KnownDefect::updatesQuickly,
                    "update the next node 20 s after the last one has left"),
            new KnownDefect("second-failure", "^one-(singleton|entity)", KnownDefect::cutsSoonAfterHeal,
                    "use the resolver strategy lease-majority"),
            new KnownDefect("long-pause", "^one-(singleton|entity)", KnownDefect::pausedLong,
                    "give singletons and shards a lease, or avoid pauses of more than 40 s"),
            new KnownDefect("slow-leave", "^majority-survives.*DownSelfQuarantinedByRemote",
                    events -> count(events, "shutdown|pause|cut|partition") > 0,
                    "shut down within 5 s after leaving the cluster or, with Pekko, set"
                            + " remote.artery.propagate-harmless-quarantine-events = off (akka 31095)"),
            new KnownDefect("stopped-receptionist", "eceptionist.* threw .*IllegalStateException: Watch",
                    events -> true, "subscribe with a message adapter, not with the actor that has registered"),
            new KnownDefect("stale-store-answer", "ClassCastException.*RememberEntitiesShardStore",
                    events -> true, "update to Pekko 1.7 (akka 32959)"),
            new KnownDefect("stale-restart-timer",
                    "Unexpected state for \\[.*\\] when getting RestartTerminatedEntity",
                    events -> true, "none yet; do not let remembered entities stop without passivating (akka 32749)"));

    /** Returns the defect that a violation and its schedule have the signs of, if any. */
    public static Optional<KnownDefect> of(Violation violation, Schedule schedule) {
        return ALL.stream().filter(defect -> Pattern.compile(defect.violation).matcher(violation.headline()).find()
                && defect.faults.test(schedule.events())).findFirst();
    }

    /**
     * Returns a text that is equal for finds with the same cause: the id of a known defect, or else their shape. Many
     * defects violate a property of a cluster in the same way, so such a shape is followed by the kinds of fault.
     */
    static String causeOf(Find find) {
        if (!(find.outcome() instanceof Outcome.Violated violated)) {
            return find.shape();
        }
        String kinds = faults(find.schedule().events()).filter(event -> !is(event, "heal|recover"))
                .map(event -> is(event, "cut") ? "partition" : verb(event)).distinct().sorted()
                .collect(Collectors.joining(", "));
        boolean general = OF_CLUSTERS.contains(violated.violation().invariant()) && !kinds.isEmpty();
        return of(violated.violation(), find.schedule()).map(KnownDefect::id)
                .orElse(general ? find.shape() + AFTER + kinds : find.shape());
    }

    /** Returns true if a line of {@code --accept} covers a cause. A shape alone covers all kinds of fault. */
    static boolean covers(String line, String cause) {
        return cause.equals(line) || cause.startsWith(line + AFTER);
    }

    public String line() {
        return "this has the signs of '" + id + "', a known defect of Akka and Pekko, so your application is"
                + " probably not at fault (docs/finds.md); remedy: " + remedy;
    }

    private static Stream<Event> faults(List<Event> events) {
        return events.stream().filter(event -> !event.faultFree() && !event.last());
    }

    private static boolean is(Event event, String verbs) {
        return verb(event).matches(verbs);
    }

    private static String verb(Event event) {
        return EventShape.kind(At.plain(event).line());
    }

    private static long count(List<Event> events, String verb) {
        return faults(events).filter(event -> is(event, verb)).count();
    }

    /** Returns true if all faults have one of the verbs, or concern only services. */
    private static boolean hasOnly(List<Event> events, String verbs) {
        return faults(events).allMatch(event -> is(event, verbs + "|fail-call|slow-service"));
    }

    /** Returns true if a node shuts down while the others still remember the last one that has left. */
    private static boolean updatesQuickly(List<Event> events) {
        List<Event> shutdowns = faults(events).filter(event -> is(event, "shutdown")).toList();
        return hasOnly(events, "shutdown") && shutdowns.stream().anyMatch(one -> shutdowns.stream().anyMatch(other ->
                !one.nodes().equals(other.nodes()) && Math.abs(one.atNanos() - other.atNanos()) < 2 * DECISION_NANOS));
    }

    private static boolean cutsSoonAfterHeal(List<Event> events) {
        List<Event> faults = faults(events).toList();
        List<Event> cuts = faults.stream().filter(event -> !is(event, "heal")).toList();
        long endNanos = events.get(events.size() - 1).atNanos();
        return faults.stream().allMatch(event -> is(event, "cut|partition|heal")
                        && endNanos - event.atNanos() > DECISION_NANOS)
                && faults.stream().filter(heal -> is(heal, "heal")).anyMatch(heal ->
                        cuts.stream().anyMatch(first -> heal.atNanos() - first.atNanos() >= STALE_NANOS)
                        && cuts.stream().anyMatch(next -> Math.abs(next.atNanos() - heal.atNanos()) < STALE_NANOS));
    }

    /** Returns true if a node has been paused for the time in which the others remove it and take over its work. */
    private static boolean pausedLong(List<Event> events) {
        long endNanos = events.get(events.size() - 1).atNanos();
        return faults(events).anyMatch(event -> At.plain(event) instanceof Pause pause
                && Math.min(TimeUnit.MILLISECONDS.toNanos(pause.millis()), endNanos - event.atNanos())
                        > 2 * DECISION_NANOS);
    }
}
