package dev.heddle.report.explanation;

import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.report.explanation.ClientOperations.Sent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The few operations that prove a workload's failure, beside the leaders and the faults. Times are in simulated
 * seconds.
 *
 * @param operations the operations of the proof, and for the page the others that overlap its span
 * @param leaders a span for each time that a node has led, in which the row is that node
 */
public record OperationTimeline(List<Bar> operations, List<Bar> leaders, List<Bar> faults) {
    /** The mark after the name of a leader that is only a guess. */
    static final String INFERRED = "?";

    private static final int MAX_OTHERS = 200;
    private static final int MAX_LEADERS_IN_TEXT = 6;
    private static final int MAX_RESULT = 80;
    /** The number of characters that a row's time axis has in the terminal. */
    private static final int WIDTH = 24;

    /**
     * A bar of the timeline.
     *
     * @param row the client or node
     * @param to the end of the execution if it has not ended
     */
    public record Bar(String row, double from, double to, String text, boolean isProof) {}

    /** Returns empty unless a workload's check has found the violation in simulated time. */
    static Optional<OperationTimeline> of(Sentences sentences, Violation violation) {
        AnnotatedExecution execution = sentences.execution();
        Map<Integer, String> proof = violation.evidence().proof();
        long endNanos = execution.step(execution.size() - 1).nanos();
        if (proof.isEmpty() || endNanos <= 0 || !execution.isComplete()) {
            return Optional.empty();
        }
        List<Bar> all = execution.operations().all().stream()
                .map(sent -> spanOf(sent, proof, endNanos, execution)).toList();
        List<Bar> operations = new ArrayList<>(all.stream().filter(Bar::isProof).toList());
        double begin = operations.stream().mapToDouble(Bar::from).min().orElse(0);
        all.stream().filter(span -> !span.isProof && span.from >= begin).limit(MAX_OTHERS).forEach(operations::add);
        List<Bar> faults = IntStream.range(0, execution.size())
                .filter(step -> execution.isIntervention(step) && execution.isFault(step)).mapToObj(step -> {
                    double at = execution.step(step).nanos() / 1e9;
                    return new Bar("faults", at, at, sentences.happeningIn(step), false);
                }).toList();
        return Optional.of(new OperationTimeline(operations, leadersOf(execution, endNanos), faults));
    }

    private static Bar spanOf(Sent sent, Map<Integer, String> proof, long endNanos, AnnotatedExecution execution) {
        // The proof also has the values that the workload has filled in.
        String text = proof.getOrDefault(sent.command.operation(), sent.command.text());
        String node = execution.record().nodes().get(sent.command.node());
        String result = Excerpt.of(sent.reply.map(Reply::text).orElse("no reply"), MAX_RESULT);
        return new Bar(sent.command.client(), sent.begin.nanos() / 1e9,
                sent.end.map(ClientOperations.Moment::nanos).orElse(endNanos) / 1e9,
                text + " on " + node + ": " + result, proof.containsKey(sent.command.operation()));
    }

    private static List<Bar> leadersOf(AnnotatedExecution execution, long endNanos) {
        List<Bar> spans = new ArrayList<>();
        execution.leaders().forEach((nanos, node) -> {
            long until = Optional.ofNullable(execution.leaders().higherKey(nanos)).orElse(endNanos);
            spans.add(new Bar(node, nanos / 1e9, until / 1e9, node, false));
        });
        return spans;
    }

    /** Returns a row for each operation of the proof, and a line for the leaders. */
    List<String> lines() {
        List<Bar> proof =
                operations.stream().filter(Bar::isProof).sorted(Comparator.comparingDouble(Bar::from)).toList();
        double begin = proof.get(0).from;
        double length = Math.max(1e-9, proof.stream().mapToDouble(Bar::to).max().orElse(begin) - begin);
        int nameWidth = proof.stream().mapToInt(span -> span.row.length()).max().orElse(0);
        List<String> lines = new ArrayList<>(List.of("Operations:"));
        for (Bar span : proof) {
            int first = (int) ((WIDTH - 1) * (span.from - begin) / length);
            int last = (int) ((WIDTH - 1) * (span.to - begin) / length);
            String bar = ".".repeat(first) + "#".repeat(last - first + 1) + ".".repeat(WIDTH - 1 - last);
            lines.add(String.format(Locale.ROOT, "  %-" + nameWidth + "s %s %.3fs to %.3fs, %s", span.row, bar,
                    span.from, span.to, span.text));
        }
        List<String> leaderTexts = leaders.stream().skip(Math.max(0, leaders.size() - MAX_LEADERS_IN_TEXT))
                .map(span -> String.format(Locale.ROOT, "%s from %.3fs", span.row, span.from)).toList();
        if (!leaderTexts.isEmpty()) {
            boolean isGuess = leaderTexts.stream().anyMatch(text -> text.contains(INFERRED));
            lines.add("Leaders" + (isGuess ? " (" + INFERRED + " is a guess from the traffic)" : "") + ": "
                    + (leaderTexts.size() < leaders.size() ? "…, " : "") + String.join(", ", leaderTexts));
        }
        return lines;
    }
}
