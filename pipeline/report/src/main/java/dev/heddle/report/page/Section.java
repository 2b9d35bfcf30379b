package dev.heddle.report.page;

import java.util.List;
import java.util.Map;

/** A part of the summary page, below the results. */
public sealed interface Section
        permits Section.Table, Section.Notes, Section.Links, SweepTable, UnreachedCode, SourceListing {
    String title();

    /** Returns the contents below the title as HTML. */
    String body();

    /** Returns the whole section as HTML. */
    default String html() {
        return "<section class=\"card\"><h2>" + Document.escaped(title()) + "</h2>" + body() + "</section>";
    }

    /** A table of counts. The first column names the rows; an empty cell means "never". */
    record Table(String title, List<String> columns, List<List<String>> rows) implements Section {
        @Override
        public String body() {
            StringBuilder html = new StringBuilder("<div class=\"wide\"><table class=\"counts\"><thead><tr>");
            columns.forEach(c -> html.append("<th scope=\"col\">").append(Document.escaped(c)).append("</th>"));
            html.append("</tr></thead><tbody>");
            for (List<String> row : rows) {
                html.append("<tr><th scope=\"row\">").append(Document.escaped(row.get(0))).append("</th>");
                row.subList(1, row.size()).forEach(cell -> html.append(cell(cell)));
                html.append("</tr>");
            }
            return html.append("</tbody></table></div>").toString();
        }

        private static String cell(String text) {
            return text.isEmpty() ? "<td class=\"never\">never</td>" : "<td>" + Document.escaped(text) + "</td>";
        }
    }

    /** Lines of text that are always shown. */
    record Notes(String title, List<String> lines) implements Section {
        @Override
        public String body() {
            StringBuilder html = new StringBuilder("<ul>");
            lines.forEach(line -> html.append("<li>").append(Document.escaped(line)).append("</li>"));
            return html.append("</ul>").toString();
        }
    }

    /** Links to files next to the page, each with its description. */
    record Links(String title, Map<String, String> files) implements Section {
        @Override
        public String body() {
            StringBuilder html = new StringBuilder("<ul>");
            files.forEach((file, description) -> html.append("<li>").append(Document.escaped(description)).append(", ")
                    .append(Document.linked(file, "<code>" + Document.escaped(file) + "</code>")).append("</li>"));
            return html.append("</ul>").toString();
        }
    }
}
