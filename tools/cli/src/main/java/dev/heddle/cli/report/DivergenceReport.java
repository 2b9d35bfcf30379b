package dev.heddle.cli.report;

import dev.heddle.harness.run.Divergence;
import dev.heddle.harness.schedule.Similarity;
import dev.heddle.report.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Describes the first event of a schedule that could not be replayed. */
record DivergenceReport(Divergence divergence) {
    private static final int MAX_SHOWN = 12;
    /** The maximum length of strings that are compared for similarity. */
    private static final int MAX_COMPARED = 400;

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("  expected: " + Shortened.line(divergence.expected()));
        if (divergence.blockedReason() != null) {
            lines.add("  not possible: " + Shortened.line(divergence.blockedReason()));
        }
        nearest().ifPresent(line -> lines.add("  did you mean: " + line));
        lines.add(divergence.pending().isEmpty() ? "  nothing was pending" : "  pending instead:");
        shown().forEach(line -> lines.add("    " + Shortened.line(line)));
        int more = divergence.pending().size() - MAX_SHOWN;
        if (more > 0) {
            lines.add("    \u2026 " + more + " more");
        }
        return lines;
    }

    /** @param line the event's line in its file */
    Json json(int line) {
        return new Json()
                .put("event", divergence.event())
                .put("line", line)
                .put("expectedEvent", divergence.expected())
                .put("hindrance", divergence.blockedReason())
                .put("nearest", nearest().orElse(null))
                .put("pending", shown())
                .put("pendingCount", divergence.pending().size());
    }

    private List<String> shown() {
        return divergence.pending().subList(0, Math.min(MAX_SHOWN, divergence.pending().size()));
    }

    /** Returns the possible event that is most similar to the expected one, as a name may be misspelt. */
    private Optional<String> nearest() {
        if (divergence.expected().length() > MAX_COMPARED) {
            return Optional.empty();
        }
        return Similarity.nearest(divergence.expected(),
                divergence.pending().stream().filter(line -> line.length() <= MAX_COMPARED).toList());
    }
}
