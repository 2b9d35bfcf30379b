package dev.heddle.report.page;

import dev.heddle.harness.schedule.Quantity;
import java.util.Locale;
import java.util.SortedMap;

/**
 * A chart of a number that grew during a campaign, as a share of its final value. The axis of executions is
 * logarithmic.
 *
 * @param label the meaning of the number
 * @param values the number by the count of executions so far, which is at least 1; the last entry ends the chart
 */
public record GrowthChart(String title, String label, SortedMap<Long, Integer> values) implements Section {
    private static final int LEFT = 44;
    private static final int WIDTH = 620;
    private static final int TOP = 10;
    private static final int HEIGHT = 190;

    @Override
    public String body() {
        StringBuilder html = new StringBuilder("<p class=\"quiet\">").append(Document.escaped(label)).append(": ")
                .append(Quantity.of(finalValue()));
        html.append(String.format(Locale.ROOT, "</p><div class=\"wide\"><svg class=\"growth\" viewBox=\"0 0 %d %d\""
                + " role=\"img\" aria-label=\"%s\">", LEFT + WIDTH + 40,
                TOP + HEIGHT + 46, Document.escaped(title)));
        grid(html);
        return html.append("<path class=\"curve\" d=\"").append(path()).append("\"/></svg></div>").toString();
    }

    private long executions() {
        return values.lastKey();
    }

    private long finalValue() {
        return values.get(values.lastKey());
    }

    private void grid(StringBuilder html) {
        for (int percent = 0; percent <= 100; percent += 50) {
            double y = y(percent / 100.0);
            html.append(String.format(Locale.ROOT, "<path class=\"grid\" d=\"M%d,%.1fh%d\"/>", LEFT, y, WIDTH))
                    .append(text("end", LEFT - 6, y + 4, percent + " %"));
        }
        for (long decade = 1; decade <= executions() && decade > 0; decade *= 10) {
            html.append(String.format(Locale.ROOT, "<path class=\"grid\" d=\"M%.1f,%dv%d\"/>", x(decade), TOP, HEIGHT))
                    .append(text("middle", x(decade), TOP + HEIGHT + 17, Quantity.of(decade)));
        }
        html.append(text("middle", LEFT + WIDTH / 2.0, TOP + HEIGHT + 38, "executions"));
    }

    private static String text(String anchor, double x, double y, String text) {
        return String.format(Locale.ROOT, "<text class=\"%s\" x=\"%.1f\" y=\"%.1f\">%s</text>", anchor, x, y, text);
    }

    /** Returns the SVG path of the curve as a step function. */
    private String path() {
        StringBuilder path = new StringBuilder();
        values.forEach((executions, value) -> {
            double share = finalValue() == 0 ? 0 : (double) value / finalValue();
            path.append(path.isEmpty()
                    ? String.format(Locale.ROOT, "M%.1f,%.1f", x(executions), y(share))
                    : String.format(Locale.ROOT, "H%.1fV%.1f", x(executions), y(share)));
        });
        return path.toString();
    }

    private double x(long count) {
        return executions() == 1 ? LEFT : LEFT + WIDTH * Math.log10(count) / Math.log10(executions());
    }

    private static double y(double share) {
        return TOP + HEIGHT * (1 - share);
    }
}
