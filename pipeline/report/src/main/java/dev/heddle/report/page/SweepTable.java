package dev.heddle.report.page;

import static dev.heddle.report.page.Document.escaped;

import dev.heddle.harness.inject.fault.CallFault;
import dev.heddle.harness.search.ledger.Matrix;
import dev.heddle.harness.search.ledger.Matrix.Cell;
import dev.heddle.harness.search.ledger.Matrix.Row;
import dev.heddle.harness.search.ledger.Matrix.Stage;
import dev.heddle.harness.search.ledger.TrialStatus;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The matrix of a sweep on the summary page: a row for each call, and a column for each fault. */
public record SweepTable(Matrix matrix) implements Section {
    @Override
    public String title() {
        return "Fault sweep";
    }

    @Override
    public String body() {
        StringBuilder html = new StringBuilder("<p>" + escaped(matrix.summary()) + ".</p><p class=\"sweep quiet\">");
        TrialStatus.REPORTED.stream().filter(status -> matrix.count(status) > 0)
                .forEach(status -> html.append(mark(status, "")).append(' ').append(status.words()).append(" &emsp;"));
        html.append("An empty cell means that no tolerated fault makes the call fail this way.</p>");
        html.append("<div class=\"wide\"><table class=\"sweep\">");
        matrix.rows().stream().map(Row::stage).distinct().forEach(stage -> html.append(rowsOf(stage)));
        return html.append("</table></div>").toString();
    }

    private String rowsOf(Stage stage) {
        StringBuilder html = new StringBuilder("<tbody><tr><th scope=\"col\">Calls " + stage.words() + "</th>");
        Stream.concat(Stream.of("source"), matrix.faults().stream().map(CallFault::words))
                .forEach(column -> html.append("<th scope=\"col\">").append(column).append("</th>"));
        html.append("</tr>");
        matrix.rows().stream().filter(row -> row.stage() == stage).forEach(row -> html.append(row(row)));
        return html.append("</tbody>").toString();
    }

    private String row(Row row) {
        // Of several trials with the same fault, a failure is shown first, and a pass last.
        Map<CallFault, String> marks = matrix.cells().stream().filter(cell -> cell.row().equals(row))
                .sorted(Comparator.comparing((Cell cell) -> cell.status() != TrialStatus.FAILED)
                        .thenComparing(Cell::status))
                .collect(Collectors.toMap(Cell::fault, cell -> mark(cell.status(), cell.events()), (a, b) -> a));
        return "<tr><th scope=\"row\">" + escaped(row.site().words()) + "</th><td class=\"quiet\">"
                + escaped(source(row)) + "</td>"
                + matrix.faults().stream().map(fault -> "<td>" + marks.getOrDefault(fault, "") + "</td>")
                        .collect(Collectors.joining())
                + "</tr>";
    }

    /** Returns a call's source. Only the surveys locate the calls of a library, so a retry takes theirs. */
    private String source(Row row) {
        return Stream
                .concat(Stream.of(row),
                        matrix.rows().stream().filter(other -> other.site().general().equals(row.site().general())))
                .map(Row::source).filter(source -> !source.isEmpty()).findFirst().orElse("a library");
    }

    private static String mark(TrialStatus status, String events) {
        String symbol = switch (status) {
            case NOT_TRIED, UNCHECKED -> "&hellip;";
            case EXCLUDED -> "&ndash;";
            case NOT_REACHED -> "&empty;";
            case NO_EFFECT -> "=";
            case UNDECIDED -> "?";
            case PASSED -> "&check;";
            case WARNED -> "!";
            case FAILED -> "&cross;";
        };
        return "<span role=\"img\" data-status=\"%s\" title=\"%s\">%s</span>"
                .formatted(status, escaped(status.words() + (events.isEmpty() ? "" : ": " + events)), symbol);
    }
}
