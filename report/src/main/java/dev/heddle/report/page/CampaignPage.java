package dev.heddle.report.page;

import dev.heddle.harness.schedule.Quantity;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The results of a campaign as one HTML file without a script: its size, the violations, and other counts.
 *
 * @param subject the target in a few words
 * @param violations one of each kind, in the order in which they were found
 */
public record CampaignPage(String subject, List<Figure> figures, List<Kind> violations, List<Section> sections) {
    /** A number with its label. */
    public record Figure(String value, String meaning) {}

    /**
     * A kind of violation, with the execution that found it first.
     *
     * @param shape the common part of all violations of this kind
     * @param detail the details of the execution that its page shows first
     * @param link its page relative to this one, or null
     * @param forms the saved executions, starting with the original
     */
    public record Kind(String shape, String detail, long execution, String link, List<Form> forms) {
        public Kind {
            forms = List.copyOf(forms);
        }
    }

    /**
     * A saved execution.
     *
     * @param name its display name, such as {@code minimized}
     * @param length its length in words
     * @param schedule its file relative to this page, or null
     */
    public record Form(String name, String length, String schedule) {}

    public CampaignPage {
        figures = List.copyOf(figures);
        violations = List.copyOf(violations);
        sections = List.copyOf(sections);
    }

    /** Returns the whole file. */
    public String html() {
        int kinds = violations.size();
        String some = kinds == 1 ? "One kind of violation" : Quantity.of(kinds, "kind") + " of violation";
        return html(kinds == 0 ? "No violation" : some);
    }

    /** Returns the whole file, with another headline than the number of violations. */
    public String html(String headline) {
        String style = Document.resource("page.css");
        return Document.filled("campaign.html", Map.of(
                "@policy@", Document.policy("", style),
                "@style@", style,
                "@passed@", violations.isEmpty() ? "passed" : "",
                "@subject@", Document.escaped(subject),
                "@headline@", Document.escaped(headline),
                "@figures@", figures.stream().map(CampaignPage::figure).collect(Collectors.joining("\n")),
                "@violations@", violations.stream().map(CampaignPage::kind).collect(Collectors.joining("\n")),
                "@sections@", sections.stream().map(Section::html).collect(Collectors.joining("\n"))));
    }

    private static String figure(Figure figure) {
        return "<div><dt>" + Document.escaped(figure.meaning()) + "</dt><dd>" + Document.escaped(figure.value())
                + "</dd></div>";
    }

    private static String kind(Kind kind) {
        return "<section class=\"card kind\"><h2>" + Document.linked(kind.link(), Document.escaped(kind.shape()))
                + "</h2><p>"
                + Document.escaped(kind.detail()) + "</p><p class=\"quiet\">execution " + Quantity.of(kind.execution())
                + kind.forms().stream().map(CampaignPage::form).collect(Collectors.joining())
                + "</p></section>";
    }

    private static String form(Form form) {
        String file = form.schedule();
        return "<br>" + Document.escaped(form.name()) + ": " + Document.escaped(form.length())
                + (file == null ? "" : ", " + Document.linked(file, "<code>" + Document.escaped(file) + "</code>"));
    }
}
