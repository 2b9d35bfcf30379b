package dev.heddle.runner.overview;

import dev.heddle.harness.coverage.SourceFile;
import dev.heddle.harness.fault.Faults;
import dev.heddle.harness.fuzz.Tally;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Quantity;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.minimizer.Execution;
import dev.heddle.report.page.CampaignPage;
import dev.heddle.report.page.CampaignPage.Figure;
import dev.heddle.report.page.CampaignPage.Form;
import dev.heddle.report.page.CampaignPage.Kind;
import dev.heddle.report.page.Section;
import dev.heddle.report.page.SourceListing;
import dev.heddle.report.page.UnreachedCode;
import dev.heddle.runner.Verification;
import dev.heddle.runner.minimize.MinimizedFind;
import dev.heddle.runner.minimize.MinimizedFind.Other;
import dev.heddle.runner.pipeline.FuzzResult;
import dev.heddle.runner.pipeline.FuzzRun;
import dev.heddle.runner.pipeline.ScenarioFailure;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.save.RunFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The page about a whole search: one find of each kind, and what the search has covered. */
public record CampaignFile(FuzzResult result) {
    /** Saves the page, and the file for JaCoCo's tools. Returns the page, or null if it could not be written. */
    public Path saveIn(RunFiles files) {
        if (!result.search().code().sources().isEmpty()) {
            files.save("jacoco.exec", result.search().code().executionData());
        }
        return files.save(FuzzRun.CAMPAIGN_PAGE, html());
    }

    /** Returns the line that leads from the terminal to the saved page. */
    public String pointer(Path page) {
        return (result.search().code().sources().isEmpty() ? "what was covered" : result.search().code().summary()) + ": see "
                + page.toString().replace('\\', '/');
    }

    private String html() {
        Header header = result.options().header();
        String subject = header.target() + (header.bugs().isEmpty() ? "" : " with " + String.join(", ", header.bugs()))
                + " \u00b7 " + Quantity.of(header.nodes(), "node") + " \u00b7 "
                + header.network().id()
                + " \u00b7 seed " + header.seed() + " \u00b7 strategy " + result.options().strategy().id();
        List<Kind> kinds = result.finds().stream().map(this::kind).toList();
        CampaignPage page = new CampaignPage(subject, figures(), kinds, sections());
        return kinds.isEmpty() && result.exit() != ExitCode.OK ? page.html("Too little was checked") : page.html();
    }

    private List<Section> sections() {
        Tally tally = result.search().tally();
        List<SourceFile> sources = result.search().code().sources();
        List<Section> sections = new ArrayList<>();
        if (!sources.isEmpty()) {
            sections.add(new UnreachedCode(result.search().code().summary(), sources));
        }
        Stream.of(new Section.Notes("Not covered", result.notCovered()),
                new Section.Notes("Possible leaks", tally.extent().leaks().lines()),
                new Section.Notes("Data races that may be intended", result.caveats().races()))
                .filter(notes -> !notes.lines().isEmpty()).forEach(sections::add);
        sections.add(new Section.Table("Properties", List.of("property", "executions that tested it"),
                counts(Remark.Topic.CHECKED, result.options().invariants())));
        List<String> faults = Faults.ids(result.options().settings().faults());
        sections.add(faults.isEmpty()
                ? new Section.Notes("Faults", List.of("No fault was switched on."))
                : new Section.Table("Faults", List.of("fault", "executions in which it acted"),
                        counts(Remark.Topic.FAULT, faults)));
        if (!sources.isEmpty() && tally.executions() > 0) {
            sections.add(new Section.Notes("Search length", List.of(result.search().code().growing()
                    ? "Late executions may still have reached new code: search for longer."
                    : "The second half of the executions reached no new code.")));
        }
        sources.forEach(file -> sections.add(new SourceListing(file)));
        return sections;
    }

    private List<List<String>> counts(Remark.Topic topic, Collection<String> names) {
        Map<Remark, Long> counts = result.search().tally().extent().remarks();
        return names.stream().sorted().map(name -> List.of(name,
                Optional.ofNullable(counts.get(new Remark(topic, name))).map(Quantity::of).orElse(""))).toList();
    }

    private List<Figure> figures() {
        Tally campaign = result.search().tally();
        double seconds = campaign.nanos() / 1e9;
        return List.of(
                new Figure(Quantity.of(campaign.executions()), "executions"),
                new Figure(String.format(Locale.ROOT, "%.1f s", seconds), "of searching"),
                new Figure(rate(campaign.executions(), seconds), "executions/s"));
    }

    private static String rate(long count, double seconds) {
        return seconds > 0 ? Quantity.of((long) (count / seconds)) : "0";
    }

    private Kind kind(ScenarioFailure kept) {
        return new Kind(title(kept), detail(kept), kept.find().execution(),
                kept.page() == null ? null : kept.page().getFileName().toString(), forms(kept));
    }

    private static String title(ScenarioFailure kept) {
        if (kept.error() != null) {
            return "the scenario itself failed";
        }
        return kept.violation() == null ? "uncontrolled behaviour" : kept.violation().shape();
    }

    /** Returns the error or violation message, preferably from the minimized execution. */
    private static String detail(ScenarioFailure kept) {
        if (kept.error() != null) {
            return kept.error().getMessage();
        } else if (kept.violation() == null) {
            return kept.uncontrolled().what();
        }
        return kept.shortestViolation().detail();
    }

    /** Returns the schedules of a find: as found, as minimized, and those of other violations. */
    private static List<Form> forms(ScenarioFailure kept) {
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
}
