package dev.heddle.runner.pipeline;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.coverage.SourceFile;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.search.Tally;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.report.page.Section;
import dev.heddle.report.page.SourceListing;
import dev.heddle.report.page.SummaryPage;
import dev.heddle.report.page.SweepTable;
import dev.heddle.report.page.UnreachedCode;
import dev.heddle.runner.Verification;
import dev.heddle.runner.minimize.MinimizedFailure;
import dev.heddle.runner.minimize.MinimizedFailure.Other;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.save.RunFiles;
import dev.heddle.runner.save.RunSummary;
import dev.heddle.runner.search.ReachedCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The summary page of a scenario's search: its failures, and what it covered. */
public record ScenarioSummary(FuzzResult result) {
    /** Saves the page, and the file for JaCoCo's tools. Returns the page, or null if it could not be written. */
    public Path saveIn(RunFiles files) {
        if (!result.search().code().sources().isEmpty()) {
            files.save("jacoco.exec", result.search().code().executionData());
        }
        return files.saveRelative(RunSummary.SUMMARY,
                directory -> new RunSummary(result.verdicts(), directory).page(heading(), sections()));
    }

    /** Returns the terminal line that points the user to the saved page. */
    public String pointer(Path page) {
        ReachedCode code = result.search().code();
        return (code.sources().isEmpty() ? "coverage" : code.summary()) + ": see "
                + page.toString().replace('\\', '/');
    }

    private SummaryPage.Heading heading() {
        Tally tally = result.search().tally();
        Header header = result.options().header();
        String subject = header.target() + (header.bugs().isEmpty() ? "" : " with " + String.join(", ", header.bugs()))
                + " \u00b7 " + Quantity.of(header.nodes(), "node") + " \u00b7 "
                + header.network().id()
                + " \u00b7 seed " + header.seed()
                + " \u00b7 " + Quantity.of(tally.executions(), "execution")
                + String.format(Locale.ROOT, " in %.1f s", tally.nanos() / 1e9);
        boolean passed = result.exit() == ExitCode.OK;
        String headline = !result.failures().isEmpty() ? Quantity.of(result.failures().size(), "kind") + " of failure"
                : passed ? "No violation" : "Insufficient coverage";
        return new SummaryPage.Heading(subject, headline, passed);
    }

    private List<Section> sections() {
        Tally tally = result.search().tally();
        List<SourceFile> sources = result.search().code().sources();
        List<Section> sections = new ArrayList<>(result.failures().stream().map(ScenarioSummary::schedules).toList());
        result.sweep().map(SweepTable::new).ifPresent(sections::add);
        if (!sources.isEmpty()) {
            sections.add(new UnreachedCode(result.search().code().summary(), sources));
        }
        Stream.of(new Section.Notes("Not covered", result.notCovered()),
                new Section.Notes("Data races that may be intended", result.caveats().races()))
                .filter(notes -> !notes.lines().isEmpty()).forEach(sections::add);
        sections.add(new Section.Table("Properties", List.of("property", "executions that tested it"),
                counts(Remark.Topic.CHECKED, result.options().invariants())));
        List<String> faults = Faults.ids(result.options().settings().faults());
        sections.add(faults.isEmpty()
                ? new Section.Notes("Faults", List.of("No faults were enabled."))
                : new Section.Table("Faults", List.of("fault", "executions affected"),
                        counts(Remark.Topic.FAULT, faults)));
        if (!sources.isEmpty() && tally.executions() > 0) {
            sections.add(new Section.Notes("Search length", List.of(result.search().code().growing()
                    ? "Coverage may still be growing; run a longer search."
                    : "The second half of the executions reached no new code.")));
        }
        sources.forEach(file -> sections.add(new SourceListing(file)));
        return sections;
    }

    private List<List<String>> counts(Remark.Topic topic, Collection<String> names) {
        Map<Remark, Long> counts = result.search().tally().statistics().remarks();
        return names.stream().sorted().map(name -> List.of(name,
                Optional.ofNullable(counts.get(new Remark(topic, name))).map(Quantity::of).orElse(""))).toList();
    }

    /** Returns a failure's original and minimized schedules, and the schedules of other violations. */
    private static Section schedules(ScenarioFailure failure) {
        Map<String, String> files = new LinkedHashMap<>();
        put(files, failure.schedule(), describe("found", failure.original().schedule(), failure.verification()));
        MinimizedFailure small = failure.minimized();
        if (small != null && small.minimized() != null) {
            put(files, small.schedule(),
                    describe("minimized", small.minimized().execution().schedule(), small.verification()));
            for (Other other : small.others()) {
                String name = "other violation, " + other.execution().violation().signature();
                put(files, other.file(), describe(name, other.execution().schedule(), Verification.NONE));
            }
        }
        return new Section.Links("Schedules for execution " + Quantity.of(failure.original().execution()), files);
    }

    private static void put(Map<String, String> files, Path file, String description) {
        if (file != null) {
            files.put(file.getFileName().toString(), description);
        }
    }

    private static String describe(String name, Schedule schedule, Verification verification) {
        return name + ": " + schedule.length() + (verification.failed() ? ", does not reproduce" : "");
    }
}
