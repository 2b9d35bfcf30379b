package dev.heddle.harness.run.load;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The number of replies of each kind in some period. A message does not say whether it sheds a request or answers it
 * with a "no", so a kind of reply counts as normal to the extent that it also occurs without faults.
 *
 * @param total the sum of the counts
 * @param refusals the part of the total whose kinds are refusals
 */
public record ReplyMix(SortedMap<ReplyKind, Integer> counts, int total, int refusals) {
    /** The standard errors by which two shares may differ by chance. A recovery has many windows in which to show. */
    private static final double CHANCE = 2;

    /** The number of kinds above which they are values rather than alternatives. */
    private static final int MAX_DESCRIBED = 4;

    public static ReplyMix of(List<ReplyKind> replies) {
        SortedMap<ReplyKind, Integer> counts = new TreeMap<>();
        replies.forEach(kind -> counts.merge(kind, 1, Integer::sum));
        return new ReplyMix(counts, replies.size(), (int) replies.stream().filter(ReplyKind::isRefusal).count());
    }

    /**
     * Returns each kind that is more frequent than in all normal periods, with the number of its excess replies.
     *
     * @param normal the replies in periods without faults; if there are none, every kind is normal
     */
    SortedMap<ReplyKind, Integer> excessOver(List<ReplyMix> normal) {
        SortedMap<ReplyKind, Integer> excess = new TreeMap<>();
        for (ReplyKind kind : counts.keySet()) {
            int least = normal.stream().filter(period -> period.peersOf(kind) > 0)
                    .mapToInt(period -> excessOf(kind, period)).min().orElse(0);
            if (least > 0) {
                excess.put(kind, least);
            }
        }
        return excess;
    }

    /** Compares the shares of a kind by a two-proportion z-test. */
    private int excessOf(ReplyKind kind, ReplyMix normal) {
        double peers = peersOf(kind);
        double normalPeers = normal.peersOf(kind);
        double growth = count(kind) / peers - normal.count(kind) / normalPeers;
        double pooledShare = (count(kind) + normal.count(kind)) / (peers + normalPeers);
        double standardError = Math.sqrt(pooledShare * (1 - pooledShare) * (1 / peers + 1 / normalPeers));
        return growth > CHANCE * standardError ? (int) Math.round(growth * peers) : 0;
    }

    private int count(ReplyKind kind) {
        return counts.getOrDefault(kind, 0);
    }

    /** Returns the replies among which a kind has its share. A reply that replaces a refusal is no change for worse. */
    private int peersOf(ReplyKind kind) {
        return kind.isRefusal() ? total : total - refusals;
    }

    /** Returns a suffix such as {@code (replies: 75% Price, 25% Busy)}, if the replies are a few kinds of message. */
    public String shares() {
        Map<String, Integer> byName = new TreeMap<>();
        counts.forEach((kind, count) -> byName.merge(kind.toString(), count, Integer::sum));
        if (byName.isEmpty() || counts.containsKey(ReplyKind.HTTP) || byName.size() > MAX_DESCRIBED) {
            return "";
        }
        return byName.entrySet().stream().sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .map(kind -> 100 * kind.getValue() / total + "% " + kind.getKey())
                .collect(Collectors.joining(", ", " (replies: ", ")"));
    }
}
