package dev.heddle.runner.result;

import dev.heddle.harness.search.ScheduleNeeds;
import dev.heddle.harness.search.ledger.FailureHistory;
import dev.heddle.harness.search.ledger.FailureHistory.Occurrences;
import dev.heddle.harness.search.ledger.FailureKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The division of a search's failures into groups, each of which is probably one bug.
 *
 * <p>A failure joins the group of another that has the same symptom with fewer faults. The faults in a random schedule
 * are only an upper bound, so groups merge further as their failures are minimized. Two minimized failures with
 * different symptoms are one bug if they need the same faults and commands, or if one follows the other and needs no
 * further fault.
 */
public final class FailureGroups {
    /** The order of preference for the failure that stands for a group: the more is known about one, the better. */
    private static final Comparator<Member> CLEAREST_FIRST =
            Comparator.comparing((Member member) -> member.minimized.isEmpty())
                    .thenComparing(member -> member.kind.isFollowUp())
                    .thenComparingInt(member -> member.kind.symptom().namesCause() ? 0 : member.kind.faults().size());

    private FailureGroups() {}

    /**
     * A kind of failure.
     *
     * @param minimized the needs of its minimized schedule, if it has one
     */
    public record Member(FailureKind kind, Optional<ScheduleNeeds> minimized) {
        private FailureKind narrowed() {
            return minimized.map(needs -> kind.withFaults(needs.families())).orElse(kind);
        }

        private boolean explains(Member other) {
            return narrowed().covers(other.narrowed()) || kind.covers(other.kind) || hasSameCauseAs(other);
        }

        private boolean hasSameCauseAs(Member other) {
            if (minimized.isEmpty() || other.minimized.isEmpty() || other.kind.symptom().namesCause()) {
                return false;
            }
            // Any number of bugs need no fault.
            List<String> faults = narrowed().faults();
            if (faults.isEmpty() || !faults.equals(other.narrowed().faults())) {
                return false;
            }
            if (other.kind.after().contains(kind.signature())) {
                return true;
            }
            return !kind.symptom().namesCause() && minimized.get().commands().equals(other.minimized.get().commands());
        }
    }

    /**
     * The failures that are probably one bug.
     *
     * @param members the failure that stands for the group, followed by the others
     * @param occurrences all failures of these kinds; empty if the search has not counted them
     */
    public record Group(List<Member> members, Optional<Occurrences> occurrences) {
        public Member head() {
            return members.get(0);
        }

        /** Returns the kinds that are worth a schedule: the first with each signature, and those that are minimized. */
        public List<FailureKind> shown() {
            Map<String, Member> bySignature = new LinkedHashMap<>();
            members.forEach(member -> bySignature.putIfAbsent(member.kind.signature(), member));
            return members.stream().filter(member -> member.minimized.isPresent() || bySignature.containsValue(member))
                    .map(Member::kind).toList();
        }
    }

    /**
     * Returns the groups, in the order of their first failures.
     *
     * @param kept the failures that have a schedule, in the order in which they are reported
     * @param history the counts. It may have further kinds, such as those that only another process has seen.
     */
    public static List<Group> of(List<Member> kept, FailureHistory history) {
        List<FailureKind> keptKinds = kept.stream().map(Member::kind).toList();
        List<Member> onlyCounted = history.kinds().entrySet().stream().filter(one -> !keptKinds.contains(one.getKey()))
                .sorted(Comparator.comparingLong(one -> one.getValue().firstExecution()))
                .map(one -> new Member(one.getKey(), Optional.empty())).toList();
        List<Member> all = Stream.concat(kept.stream(), onlyCounted.stream()).toList();

        List<List<Member>> groups = new ArrayList<>();
        // A failure without a schedule must not displace one that has a schedule.
        kept.stream().sorted(CLEAREST_FIRST).forEach(member -> add(member, groups));
        onlyCounted.stream().sorted(CLEAREST_FIRST).forEach(member -> add(member, groups));
        groups.sort(Comparator.comparingInt(group -> group.stream().mapToInt(all::indexOf).min().orElseThrow()));
        return groups.stream().map(group -> new Group(List.copyOf(group), occurrencesOf(group, history))).toList();
    }

    private static void add(Member member, List<List<Member>> groups) {
        for (List<Member> group : groups) {
            if (group.stream().anyMatch(earlier -> earlier.explains(member))) {
                group.add(member);
                return;
            }
        }
        groups.add(new ArrayList<>(List.of(member)));
    }

    /** Adds up the occurrences. An execution that has gone past a violation of the same group counts once. */
    private static Optional<Occurrences> occurrencesOf(List<Member> group, FailureHistory history) {
        List<String> signatures = group.stream().map(member -> member.kind.signature()).toList();
        return group.stream().map(Member::kind).distinct()
                .filter(kind -> kind.after().stream().noneMatch(signatures::contains))
                .flatMap(kind -> Stream.ofNullable(history.kinds().get(kind))).reduce(Occurrences::plus);
    }
}
