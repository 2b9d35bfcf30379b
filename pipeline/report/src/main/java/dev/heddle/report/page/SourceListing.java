package dev.heddle.report.page;

import dev.heddle.harness.invariant.coverage.SourceFile;
import dev.heddle.harness.invariant.coverage.SourceFile.Reach;
import dev.heddle.harness.support.text.Quantity;
import java.util.Locale;

/** A collapsible source listing. Its lines are colored by whether they were executed. */
public record SourceListing(SourceFile file) implements Section {

    @Override
    public String title() {
        return file.path() + ": " + file.reachedLines() + " of " + Quantity.of(file.lines().size(), "line") + " ran";
    }

    @Override
    public String html() {
        return "<details class=\"card\"><summary>" + Document.escaped(title()) + "</summary>" + body() + "</details>";
    }

    @Override
    public String body() {
        if (!file.text().isEmpty()) {
            return lines(1, file.text().size(), true);
        }
        return "<p class=\"quiet\">The source file could not be located.</p>" + new Notes("", file.unreached()
                .stream().map(block -> block.method() + " never ran at line " + block.firstLine()).toList()).body();
    }

    /** Returns the anchor of a line. */
    String anchor(int line) {
        return Document.escaped(file.path() + ":" + line);
    }

    /** Returns a range of lines as HTML. */
    String lines(int first, int last, boolean withAnchors) {
        StringBuilder html = new StringBuilder("<pre class=\"source\" tabindex=\"0\">");
        for (int line = Math.max(1, first); line <= Math.min(last, file.text().size()); line++) {
            Reach reach = file.lines().get(line);
            html.append("<span")
                    .append(reach == null ? "" : " class=\"ran-" + reach.name().toLowerCase(Locale.ROOT) + '"')
                    .append(withAnchors && reach != null && reach != Reach.ALL ? " id=\"" + anchor(line) + '"' : "")
                    .append("><i>").append(line).append("</i>").append(Document.escaped(file.text().get(line - 1)))
                    .append("</span>");
        }
        return html.append("</pre>").toString();
    }
}
