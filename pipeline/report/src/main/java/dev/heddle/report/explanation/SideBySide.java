package dev.heddle.report.explanation;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The two columns in which an explanation shows the steps of two overlapping requests.
 *
 * @param setup a sentence about the requests before them, or an empty string
 * @param first the heading of the left column
 * @param stepsOfSecond the numbers of the steps in the right column
 */
public record SideBySide(String setup, String first, String second, List<Integer> stepsOfSecond) {

    /** The width of a column. Both fit into a terminal of 100 characters, with an indent and the step numbers. */
    private static final int WIDTH = 44;
    private static final int MARGIN_GAP = 2;
    private static final String GAP = " | ";

    /** Returns the rows of text for the told steps. */
    List<String> rows(List<Explanation.Line> told) {
        int numberWidth = (told.getLast().step() + ". ").length();
        List<String> rows = new ArrayList<>(setup.isEmpty() ? List.of() : List.of(setup));
        rows.addAll(row(" ".repeat(numberWidth), column(first, ""),
                column(second, "")));
        for (Explanation.Line line : told) {
            String number = String.format(Locale.ROOT, "%" + numberWidth + "s", line.step() + ". ");
            List<String> cell = column(line.text(), line.margin());
            rows.addAll(stepsOfSecond.contains(line.step())
                    ? row(number, List.of(), cell)
                    : row(number, cell, List.of()));
        }
        return rows;
    }

    /** Wraps a text into a column, and breaks words that are too long. The margin is aligned to the right. */
    private static List<String> column(String text, String margin) {
        List<String> lines = new ArrayList<>();
        String rest = text.replaceAll("\\s+", " ").strip();
        while (rest.length() > WIDTH) {
            int space = rest.lastIndexOf(' ', WIDTH);
            int end = space > WIDTH / 2 ? space : WIDTH;
            lines.add(rest.substring(0, end));
            rest = "  " + rest.substring(end).strip();
        }
        String shown = margin.substring(Math.max(0, margin.length() - WIDTH));
        if (!shown.isEmpty() && rest.length() + MARGIN_GAP + shown.length() > WIDTH) {
            lines.add(rest);
            rest = "";
        }
        lines.add((rest + " ".repeat(WIDTH - rest.length() - shown.length()) + shown).stripTrailing());
        return lines;
    }

    private static List<String> row(String number, List<String> left, List<String> right) {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < Math.max(left.size(), right.size()); i++) {
            String leftText = i < left.size() ? left.get(i) : "";
            String rightText = i < right.size() ? right.get(i) : "";
            lines.add(((i == 0 ? number : " ".repeat(number.length())) + leftText
                    + " ".repeat(WIDTH - leftText.length()) + GAP + rightText).stripTrailing());
        }
        return lines;
    }
}
