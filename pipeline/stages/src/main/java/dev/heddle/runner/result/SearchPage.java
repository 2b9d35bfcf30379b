package dev.heddle.runner.result;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.coverage.SourceFile;
import dev.heddle.harness.search.Tally;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.report.page.Section;
import dev.heddle.report.page.SourceListing;
import dev.heddle.report.page.SummaryPage;
import dev.heddle.report.page.SweepTable;
import dev.heddle.report.page.UnreachedCode;
import dev.heddle.runner.obligation.EvidenceLines;
import dev.heddle.runner.obligation.ScenarioFacts;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.save.AcceptingLine;
import dev.heddle.runner.save.RunFiles;
import dev.heddle.runner.save.RunSummary;
import dev.heddle.runner.verdict.TestVerdict;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The summary page of a scenario's search: its failures, and what it covered. */
public record SearchPage(SearchSummary result, ReachedCode code, Stage stage) {
    /** The point in a run at which its page is written. */
    public enum Stage {
        RUNNING, INTERRUPTED, ENDED
    }

    /** Saves the page, and the file for JaCoCo's tools. Returns the result with its page. */
    public SearchSummary saveIn(RunFiles files) {
        if (!code.sources().isEmpty()) {
            files.save("jacoco.exec", code.executionData());
        }
        List<FailureSummary> excused = new ArrayList<>(result.warnings());
        excused.removeAll(result.questions());
        return result.withPage(Optional.ofNullable(files.saveRelative(RunSummary.SUMMARY, directory -> {
            RunSummary summary = new RunSummary(result.verdicts(), directory);
            return summary.page(heading(), verdicts(result.questions()), verdicts(excused), sections(summary));
        })));
    }

    private List<TestVerdict> verdicts(List<FailureSummary> findings) {
        return findings.stream().map(finding -> finding.verdict(result.setup().subject().target())).toList();
    }

    private SummaryPage.Heading heading() {
        Tally tally = result.tally();
        SearchSetup.Subject header = result.setup().subject();
        String subject = header.title()
                + " \u00b7 " + Quantity.of(header.nodes(), "node") + " \u00b7 "
                + header.network().id()
                + " \u00b7 seed " + header.seed()
                + " \u00b7 " + Quantity.of(tally.finished(), "execution")
                + " in " + Quantity.ofTime(tally.nanos());
        if (stage == Stage.RUNNING) {
            // A killed search leaves this page behind.
            subject += " \u00b7 as of " + Instant.now().truncatedTo(ChronoUnit.SECONDS);
        }
        String questions =
                result.questions().isEmpty() ? "" : ", " + Quantity.of(result.questions().size(), "open question");
        return new SummaryPage.Heading(subject, headline() + questions, status());
    }

    private SummaryPage.Progress status() {
        if (stage == Stage.RUNNING) {
            return SummaryPage.Progress.RUNNING;
        }
        return SummaryPage.Progress.of(stage == Stage.ENDED && result.exit() == ExitCode.OK);
    }

    private List<FailureRow> rows() {
        return stage == Stage.RUNNING ? result.rowsOfAllProcesses() : result.rows();
    }

    private String headline() {
        String failures = Quantity.of(rows().size(), "distinct failure");
        if (stage == Stage.RUNNING) {
            return "Running: " + failures + " so far";
        }
        if (!result.failures().isEmpty()) {
            return failures;
        }
        if (stage == Stage.INTERRUPTED) {
            return "Interrupted";
        }
        return result.exit() == ExitCode.OK ? "No violation" : "Inconclusive";
    }

    private List<Section> sections(RunSummary page) {
        Tally tally = result.tally();
        List<SourceFile> sources = code.sources();
        List<Section> sections = new ArrayList<>();
        if (result.setup().budget().keepGoing() && !rows().isEmpty()) {
            sections.add(frequencies());
        }
        result.coverage().growth().advice(tally)
                .ifPresent(advice -> sections.add(new Section.Notes("Search length", List.of(advice))));
        if (result.failures().isEmpty()) {
            // The reasons for missing evidence assume that the time is up.
            if (stage != Stage.RUNNING || result.missingEvidence().isEmpty()) {
                sections.add(evidence());
            }
        } else {
            result.evidence().completeness().lost()
                    .ifPresent(lost -> sections.add(new Section.Notes("Incomplete", List.of(lost))));
        }
        result.howToAccept().ifPresent(advice -> sections.add(new Section.Notes("How to accept", Stream
                .concat(Stream.of(advice), result.acceptingLines().stream().map(AcceptingLine::toString)).toList())));
        result.rows().forEach(row -> sections.add(schedules(row, page)));
        if (!result.failures().isEmpty()) {
            sections.add(new Section.Table("Search profiles", List.of("execution", "profile"), result.failures()
                    .stream().map(one -> List.of(Quantity.of(one.found().execution()), one.found().profile()))
                    .toList()));
        }
        result.sweep().map(SweepTable::new).ifPresent(sections::add);
        if (!sources.isEmpty()) {
            sections.add(new UnreachedCode(code.summary(), sources));
        }
        Stream.of(new Section.Notes("Not covered", result.notCovered()),
                new Section.Notes("Leniencies", EvidenceLines.leniencies(tally.ledger(), Integer.MAX_VALUE)),
                new Section.Notes("Accepted data races", result.caveats().races()))
                .filter(notes -> !notes.lines().isEmpty()).forEach(sections::add);
        sections.add(new Section.Table("Properties", List.of("property", "executions that tested it"),
                counts(Remark.Topic.CHECKED,
                        result.evidence().scenario().selected().stream().map(ScenarioFacts.Check::id).toList())));
        List<String> faults = result.setup().faults().enabled();
        sections.add(faults.isEmpty()
                ? new Section.Notes("Faults", List.of("No faults were enabled."))
                : new Section.Table("Faults", List.of("fault", "executions affected"),
                        counts(Remark.Topic.FAULT, faults)));
        sources.forEach(file -> sections.add(new SourceListing(file)));
        return sections;
    }

    private Section frequencies() {
        String executions = " in " + Quantity.of(result.tally().executions(), "execution");
        return new Section.Table("Distinct failures", List.of("failure", "first after", "frequency"),
                rows().stream().map(row -> List.of(
                        row.signature() + (row.needs().isEmpty() ? "" : " (" + row.needs() + ")"), row.firstTime(),
                        row.count() == 0 ? "not counted" : Quantity.of(row.count()) + executions)).toList());
    }

    private Section evidence() {
        if (!result.missingEvidence().isEmpty()) {
            return new Section.Notes("Missing evidence", result.missingEvidence());
        }
        boolean passes = stage == Stage.ENDED && result.exit() == ExitCode.OK;
        return new Section.Notes(passes ? "Why it passes" : "Evidence so far", result.proof());
    }

    private List<List<String>> counts(Remark.Topic topic, Collection<String> names) {
        Map<Remark, Long> counts = result.tally().statistics().remarks();
        return names.stream().sorted().map(name -> List.of(name,
                Optional.ofNullable(counts.get(new Remark(topic, name))).map(Quantity::of).orElse(""))).toList();
    }

    /** Returns a failure's original and minimized schedules, and the schedules of related violations. */
    private static Section schedules(FailureRow row, RunSummary page) {
        FailureSummary failure = row.failures().get(0);
        Map<SavedSchedule, String> names = new LinkedHashMap<>();
        names.put(failure.found().schedule(), "found");
        if (failure.minimized().orElse(null) instanceof MinimizerSummary.Reduced small) {
            names.put(small.shortest().schedule(), "minimized");
            for (MinimizerSummary.Variant other : small.others()) {
                names.put(other.schedule(), "other violation, " + other.violation().signature());
            }
        }
        row.variants().forEach(variant -> names.put(
                variant.replayableMinimized().map(small -> small.shortest().schedule())
                        .orElse(variant.found().schedule()),
                "probably the same bug, " + variant.found().kind().signature()));
        Map<String, String> links = new LinkedHashMap<>();
        names.forEach((schedule, name) -> {
            String warning = schedule.verification().contradictsFailure() ? ", does not reproduce" : "";
            String description = name + ": " + schedule.size().length() + warning;
            schedule.file().ifPresent(file -> links.put(page.link(file), description));
        });
        return new Section.Links("Schedules for execution " + Quantity.of(failure.found().execution()), links);
    }
}
