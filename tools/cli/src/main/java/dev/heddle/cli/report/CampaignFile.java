package dev.heddle.cli.report;

import dev.heddle.harness.fuzz.Tally;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Quantity;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.minimizer.Execution;
import dev.heddle.report.page.CampaignPage;
import dev.heddle.report.page.CampaignPage.Figure;
import dev.heddle.report.page.CampaignPage.Form;
import dev.heddle.report.page.CampaignPage.Kind;
import dev.heddle.report.page.Section;
import dev.heddle.runner.FuzzResult;
import dev.heddle.runner.FuzzRun;
import dev.heddle.runner.MinimizedFind;
import dev.heddle.runner.MinimizedFind.Other;
import dev.heddle.runner.SavedFind;
import dev.heddle.runner.Verification;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The overview page of a {@code --keep-going} campaign, with one find of each kind. */
public record CampaignFile(FuzzReport report) {
    /** Returns the page, which links to the pages about the finds. */
    public String html() {
        FuzzResult result = report.result();
        Header header = result.options().header();
        String subject = header.target() + (header.bugs().isEmpty() ? "" : " with " + String.join(", ", header.bugs()))
                + " \u00b7 " + Quantity.of(header.nodes(), "node") + " \u00b7 "
                + header.network().name().toLowerCase(Locale.ROOT)
                + " \u00b7 seed " + header.seed() + " \u00b7 strategy " + result.options().strategy().id();
        List<Kind> kinds = result.finds().stream().map(this::kind).toList();
        List<Section> sections = report.tally().coverage() == null ? List.of() : report.coverage().sections();
        return new CampaignPage(subject, figures(), kinds, sections).html();
    }

    private List<Figure> figures() {
        Tally campaign = report.tally();
        double seconds = campaign.nanos() / 1e9;
        return List.of(
                new Figure(Quantity.of(campaign.executions()), "executions"),
                new Figure(String.format(Locale.ROOT, "%.1f s", seconds), "time"),
                new Figure(rate(campaign.executions(), seconds), "executions/s"));
    }

    private static String rate(long count, double seconds) {
        return seconds > 0 ? Quantity.of((long) (count / seconds)) : "0";
    }

    private Kind kind(SavedFind kept) {
        return new Kind(title(kept), detail(kept), kept.find().execution(),
                kept.schedule() == null ? null : link(kept), forms(kept));
    }

    private static String title(SavedFind kept) {
        if (kept.error() != null) {
            return "the scenario itself failed";
        }
        return kept.violation() == null ? "uncontrolled behaviour" : kept.violation().shape();
    }

    /** Returns the error or violation message, preferably from the minimized execution. */
    private static String detail(SavedFind kept) {
        if (kept.error() != null) {
            return kept.error().getMessage();
        } else if (kept.violation() == null) {
            return kept.uncontrolled().what();
        }
        return kept.shortestViolation().detail();
    }

    /** Returns the schedules of a find: as found, as minimized, and those of other violations. */
    private static List<Form> forms(SavedFind kept) {
        List<Form> forms = new ArrayList<>();
        forms.add(form("found", kept.find().schedule(), kept.schedule(), kept.verification()));
        MinimizedFind small = kept.minimized();
        if (small == null || small.minimized() == null) {
            return forms;
        }
        forms.add(form("minimized", small.minimized().execution().schedule(), small.schedule(), small.verification()));
        for (Other other : small.others()) {
            Execution execution = other.execution();
            String name = "other violation, " + execution.violation().shape();
            forms.add(form(name, execution.schedule(), other.file(), Verification.NONE));
        }
        return forms;
    }

    private static Form form(String name, Schedule schedule, Path file, Verification verification) {
        return new Form(name, schedule.length() + (verification.failed() ? ", does not repeat" : ""),
                file == null ? null : file.getFileName().toString());
    }

    private String link(SavedFind find) {
        String page = FuzzRun.page(find, report.result().primary().orElse(null));
        return Files.exists(find.schedule().resolveSibling(page)) ? page : null;
    }
}
