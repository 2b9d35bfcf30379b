package dev.heddle.system.defect;

import dev.heddle.harness.invariant.DataRace;
import dev.heddle.harness.invariant.KnownDefect;
import dev.heddle.harness.invariant.Violation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The list of known defects, and the rules for which violations they excuse, and which only follow them. */
public final class KnownDefects {
    /** The defects that the user cannot avoid by following Akka's documentation, most specific first. */
    private static final List<Recognizer> UNAVOIDABLE = List.of(
            new HandoverFromWrongNode(),
            new MarkerOvertakesPrunedData(),
            new PauseOutlastsRemoval(),
            new StaleReportSplitsCluster(),
            new NewMemberSkipsMargin(),
            new NewCoordinatorSkipsMargin(),
            new StaleReportDownsMajority(),
            new ForgottenJoiner(),
            new MinorityDownsItself(),
            new ProxyMissesRegainedLease(),
            new ProxyFollowsLeavingNode());

    private static final List<Recognizer> AVOIDABLE = List.of(new SeedFormsSecondCluster());

    /** The least {@code stable-after} in seconds, by cluster size, from "Split Brain Resolver" in Akka's reference. */
    private static final NavigableMap<Long, Integer> RECOMMENDED_SECONDS =
            new TreeMap<>(Map.of(5L, 7, 10L, 10, 20L, 13, 50L, 17, 100L, 20, Long.MAX_VALUE, 30));

    /** The built-in properties that Akka does not promise. */
    private static final Set<String> EXCUSABLE = Set.of("one-singleton", "one-entity");

    /** The built-in properties about shared memory, whose violations are bugs whatever has happened before. */
    private static final Set<String> INDEPENDENT = Set.of(DataRace.INVARIANT, "no-changed-message");

    private KnownDefects() {}

    /** Returns true if a defect can excuse a violation of the property with the given id. */
    public static boolean canExcuse(String invariant) {
        return EXCUSABLE.contains(invariant);
    }

    /**
     * Returns the defect that excuses a singleton or an entity which has just started for the second time. The defect's
     * effect must still separate the two hosts, and the user must have been unable to avoid it.
     */
    public static Optional<KnownDefect> excuse(Violation violation, ClusterHistory history) {
        if (!canExcuse(violation.invariant()) || firstOccurred(AVOIDABLE, history).isPresent()
                || adviceOnTimeouts(history).isPresent()) {
            return Optional.empty();
        }
        List<MemberHistory> hosts = history.members().filter(MemberHistory::isRunning)
                .filter(member -> violation.nodes().contains(member.identity().node())).toList();
        Optional<KnownDefect> defect = UNAVOIDABLE.stream()
                .filter(one -> one.strays(history).anyMatch(stray -> separates(stray, hosts)))
                .map(Recognizer::defect).findFirst();
        defect.ifPresent(cause -> history.add(new ClusterEvent.Excused(cause)));
        return defect;
    }

    /** Returns true if a stray member is one of the hosts, or forms a cluster with only one of them. */
    private static boolean separates(MemberHistory stray, List<MemberHistory> hosts) {
        return hosts.contains(stray) || hosts.stream().filter(stray::sharesClusterWith).count() == 1;
    }

    /**
     * Returns a violation that has just occurred, with the known defect that it follows. If the user could have
     * avoided that defect, the violation only gains advice, and remains the user's.
     */
    public static Violation attribute(Violation unexcused, ClusterHistory history) {
        if (INDEPENDENT.contains(unexcused.invariant())) {
            return unexcused;
        }
        Violation violation = unlikeExcused(unexcused, history);
        Optional<KnownDefect> avoidable = firstOccurred(AVOIDABLE, history);
        if (avoidable.isPresent()) {
            return advised(violation, avoidable.get().mechanism(), avoidable.get().remedy());
        }
        Optional<KnownDefect> defect = firstOccurred(UNAVOIDABLE, history)
                .or(() -> history.events(ClusterEvent.Excused.class).map(ClusterEvent.Excused::defect).findFirst());
        if (defect.isEmpty()) {
            return violation;
        }
        return adviceOnTimeouts(history).map(raise -> raise + "; if the violation remains, " + defect.get().remedy())
                .map(remedy -> advised(violation, defect.get().mechanism(), remedy))
                .orElseGet(() -> violation.causedBy(defect.get()));
    }

    /** Gives a violation its own signature if it follows an excused one, at which its replay would end otherwise. */
    private static Violation unlikeExcused(Violation violation, ClusterHistory history) {
        if (!canExcuse(violation.invariant()) || history.events(ClusterEvent.Excused.class).findAny().isEmpty()) {
            return violation;
        }
        return new Violation(violation.invariant(), violation.nodes(), "beyond a defect", violation.description());
    }

    private static Optional<KnownDefect> firstOccurred(List<Recognizer> recognizers, ClusterHistory history) {
        return recognizers.stream().filter(one -> one.hasOccurred(history)).map(Recognizer::defect).findFirst();
    }

    private static Violation advised(Violation violation, String cause, String remedy) {
        String advice = "likely cause: " + cause + "\nremedy: " + remedy + "\n" + violation.advice();
        return violation.withWords(violation.detail(), advice.strip());
    }

    /** Returns the remedy for timeouts that are shorter than recommended, if any member has such timeouts. */
    private static Optional<String> adviceOnTimeouts(ClusterHistory history) {
        long nodes = history.members().map(member -> member.identity().node()).distinct().count();
        Duration recommended = Duration.ofSeconds(RECOMMENDED_SECONDS.ceilingEntry(nodes).getValue());
        String atLeast = " to at least " + recommended.toSeconds() + "s, as recommended for " + nodes + " nodes";
        List<MemberHistory.Timeouts> all = history.members().map(MemberHistory::timeouts).toList();
        if (all.stream().anyMatch(timeouts -> timeouts.stableAfter().compareTo(recommended) < 0)) {
            return Optional.of("raise cluster.split-brain-resolver.stable-after" + atLeast);
        }
        if (all.stream().anyMatch(timeouts -> timeouts.removalMargin().compareTo(recommended) < 0)) {
            return Optional.of("remove cluster.down-removal-margin, or raise it" + atLeast);
        }
        return Optional.empty();
    }
}
