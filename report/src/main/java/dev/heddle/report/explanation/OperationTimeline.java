package dev.heddle.report.explanation;

import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.report.explanation.ClientOperations.Sent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The few operations that prove a workload's failure, beside the leaders and the faults. Times are in simulated
 * seconds.
 *
 * @param operations the operations of the proof, and for the page the others that overlap its span
 * @param leaders a span for each time that a node has led, in which the row is that node
 */
public record OperationTimeline(List<Span> operations, List<Span> leaders, List<Span> faults) {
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
    public record Span(String row, double from, double to, String text, boolean isProof) {}

    /** Returns empty unless a workload's check has found the violation in simulated time. */
    static Optional<OperationTimeline> of(Sentences sentences, Violation violation) {
        AnnotatedExecution execution = sentences.execution();
        List<Integer> proof = violation.evidence().proof();
        long endNanos = execution.step(execution.size() - 1).nanos();
        if (proof.isEmpty() || endNanos <= 0 || !execution.isComplete()) {
            return Optional.empty();
        }
        List<Span> all = execution.operations().all().stream()
                .map(sent -> spanOf(sent, proof.contains(sent.command.operation()), endNanos, execution)).toList();
        List<Span> operations = new ArrayList<>(all.stream().filter(Span::isProof).toList());
        double begin = operations.stream().mapToDouble(Span::from).min().orElse(0);
        all.stream().filter(span -> !span.isProof && span.from >= begin).limit(MAX_OTHERS).forEach(operations::add);
        List<Span> faults = IntStream.range(0, execution.size())
                .filter(step -> execution.isIntervention(step) && execution.isFault(step)).mapToObj(step -> {
                    double at = execution.step(step).nanos() / 1e9;
                    return new Span("faults", at, at, sentences.happeningIn(step), false);
                }).toList();
        return Optional.of(new OperationTimeline(operations, leadersOf(execution, endNanos), faults));
    }

    private static Span spanOf(Sent sent, boolean isProof, long endNanos, AnnotatedExecution execution) {
        String node = execution.record().nodes().get(sent.command.node());
        String result = Excerpt.of(sent.reply.map(Reply::text).orElse("no reply"), MAX_RESULT);
        return new Span(sent.command.client(), sent.begin.nanos() / 1e9,
                sent.end.map(ClientOperations.Moment::nanos).orElse(endNanos) / 1e9,
                sent.command.text() + " on " + node + ": " + result, isProof);
    }

    private static List<Span> leadersOf(AnnotatedExecution execution, long endNanos) {
        List<Span> spans = new ArrayList<>();
        execution.leaders().forEach((nanos, node) -> {
            long until = Optional.ofNullable(execution.leaders().higherKey(nanos)).orElse(endNanos);
            spans.add(new Span(node, nanos / 1e9, until / 1e9, node, false));
        });
        return spans;
    }

    /** Returns a row for each operation of the proof, and a line for the leaders. */
    List<String> lines() {
        List<Span> proof = operations.stream().filter(Span::isProof).sorted(Comparator.comparing(Span::from)).toList();
        double begin = proof.get(0).from;
        double length = Math.max(1e-9, proof.stream().mapToDouble(Span::to).max().orElse(begin) - begin);
        int nameWidth = proof.stream().mapToInt(span -> span.row.length()).max().orElse(0);
        List<String> lines = new ArrayList<>(List.of("Operations:"));
        for (Span span : proof) {
            int first = (int) ((WIDTH - 1) * (span.from - begin) / length);
            int last = (int) ((WIDTH - 1) * (span.to - begin) / length);
            String bar = ".".repeat(first) + "#".repeat(last - first + 1) + ".".repeat(WIDTH - 1 - last);
            lines.add(String.format(Locale.ROOT, "  %-" + nameWidth + "s %s %.3fs to %.3fs, %s", span.row, bar,
                    span.from, span.to, span.text));
        }
        List<String> reigns = leaders.stream().skip(Math.max(0, leaders.size() - MAX_LEADERS_IN_TEXT))
                .map(span -> String.format(Locale.ROOT, "%s from %.3fs", span.row, span.from)).toList();
        if (!reigns.isEmpty()) {
            lines.add("Leaders: " + (reigns.size() < leaders.size() ? "…, " : "") + String.join(", ", reigns));
        }
        return lines;
    }
}
