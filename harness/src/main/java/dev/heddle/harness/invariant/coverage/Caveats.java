package dev.heddle.harness.invariant.coverage;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Remark.Topic;
import dev.heddle.harness.schedule.Replacement;
import dev.heddle.harness.support.library.ProjectSettings;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.support.text.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Descriptions of what a passing search did not cover. They are derived from the remarks of all executions of a
 * scenario or a set of tests.
 */
public record Caveats(Set<Remark> remarks) {

    private static final int MAX_NAMED = 3;

    /**
     * Returns a line for each replacement that was used, and at most five more: on containers and blocked calls,
     * preemption, properties, timers, and the network.
     */
    public List<String> notCovered() {
        return notCovered(Integer.MAX_VALUE);
    }

    private List<String> notCovered(int named) {
        List<String> outside = Stream.of(
                clause("Heddle replaced %s", Topic.SUBSTITUTED.textsIn(remarks), named),
                clause("Heddle blocked a call when the application %s",
                        Topic.BLOCKED_CALL.textsIn(remarks), Integer.MAX_VALUE))
                .filter(clause -> !clause.isEmpty()).toList();
        List<String> unseen = new ArrayList<>(Topic.SOUGHT.textsIn(remarks));
        unseen.removeAll(Topic.SEEN.textsIn(remarks));
        List<String> unfired = new ArrayList<>(Topic.TIMER_ARMED.textsIn(remarks));
        unfired.removeAll(Topic.TIMER_FIRED.textsIn(remarks));
        Stream<String> others = Stream.of(String.join("; ", outside),
                clause("races within %s; to check them fully, add include=PACKAGE to " + ProjectSettings.RESOURCE,
                        Topic.NOT_PREEMPTED.textsIn(remarks), named),
                clause("%s", unseen, named),
                clause("timers that never fired: %s; shorten them in the scenario, or raise runsFor", unfired, named),
                clause("on the network: %s; see docs/reference/network.md", NetworkBehavior.limits(remarks),
                        Integer.MAX_VALUE));
        Stream<String> replaced = Stream.of(Replacement.values()).map(replacement -> describe(replacement, named));
        return Stream.concat(replaced, others).filter(line -> !line.isEmpty()).toList();
    }

    /** Returns an empty string if the replacement was not used. */
    private String describe(Replacement replacement, int named) {
        List<String> parts = Topic.REPLACED
                .textsIn(remarks.stream().filter(remark -> remark.subject().equals(replacement.id())).toList());
        if (parts.isEmpty()) {
            return "";
        }
        return "Heddle replaced " + Excerpt.ofList(parts, named) + " (--real " + replacement.id()
                + " turns this off); the replacement lacks " + replacement.lacks();
    }

    /** Returns a note if a replay used other versions of servers or the JDK than its schedule has recorded. */
    public List<String> otherVersions(List<String> recorded) {
        List<String> ran = Topic.SERVER.textsIn(remarks);
        return recorded.isEmpty() || recorded.containsAll(ran) ? List.of()
                : List.of("note: the schedule was recorded with " + String.join(", ", recorded) + ", but this replay"
                        + " used " + String.join(", ", ran) + "; an exact replay requires the same major version");
    }

    private static String clause(String form, List<String> items, int named) {
        return items.isEmpty() ? "" : form.formatted(Excerpt.ofList(items, named));
    }

    /** Returns the caveats shown with a failure, because the failure may not occur in the real system. */
    public List<String> ofFailure() {
        return Topic.SUBSTITUTED.textsIn(remarks).stream()
                .map(server -> "note: Heddle replaced " + server + "; the real server may behave differently").toList();
    }

    /** Returns the data races that the project's settings accept. */
    public List<String> races() {
        return Topic.RACE.textsIn(remarks);
    }

    /** Returns the limits of a search for flaky tests. */
    public List<String> bounds() {
        return Topic.BOUND.textsIn(remarks);
    }

    /** Returns the lines for terminal output, with long lists truncated. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        races().stream().limit(MAX_NAMED).forEach(race -> lines.add("accepted data race: " + race));
        if (races().size() > MAX_NAMED) {
            lines.add("and " + Quantity.of(races().size() - MAX_NAMED, "more such race") + " (use --json to list all)");
        }
        bounds().forEach(bound -> lines.add("bounds: " + bound));
        notCovered(MAX_NAMED).forEach(line -> lines.add("not covered: " + line));
        return lines;
    }
}
