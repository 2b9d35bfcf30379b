package dev.heddle.system.defect;

import dev.heddle.harness.invariant.KnownDefect;
import dev.heddle.harness.invariant.Violation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The list of known defects, and the rule for which of them excuse a violation. */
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

    private KnownDefects() {}

    /**
     * Returns a violation that has just occurred, with the known defect from which it follows. If the user could have
     * avoided that defect, the violation only gains advice, and remains the user's.
     */
    public static Violation attribute(Violation violation, ClusterHistory history) {
        Optional<KnownDefect> avoidable = firstOccurred(AVOIDABLE, history);
        if (avoidable.isPresent()) {
            return advised(violation, avoidable.get().mechanism(), avoidable.get().remedy());
        }
        Optional<KnownDefect> defect = firstOccurred(UNAVOIDABLE, history);
        if (defect.isEmpty()) {
            return violation;
        }
        return adviceOnTimeouts(history).map(raise -> raise + "; if the violation remains, " + defect.get().remedy())
                .map(remedy -> advised(violation, defect.get().mechanism(), remedy))
                .orElseGet(() -> violation.causedBy(defect.get()));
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
