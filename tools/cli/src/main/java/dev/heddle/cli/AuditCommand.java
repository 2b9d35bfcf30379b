package dev.heddle.cli;

import dev.heddle.cli.option.SearchOptions;
import dev.heddle.cli.option.TargetOptions;
import dev.heddle.cli.report.JsonParts;
import dev.heddle.harness.audit.TraceComparison.Difference;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Quantity;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.report.json.Json;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.audit.Audit;
import dev.heddle.runner.audit.AuditPlan;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.process.Launch;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heddle audit}: repeats executions in different environments and compares them. */
@Command(
        name = "audit",
        description = "Repeat executions with new actor systems and in other JVMs (other hash codes, iteration orders,"
                + " locales, time zones, compilers), and name the first difference.")
final class AuditCommand extends Subcommand {
    private static final int DEFAULT_EXECUTIONS = 20;

    @Parameters(paramLabel = "TARGET|SCHEDULE", description = "A target, or a saved schedule.")
    private String subject;

    @Mixin
    private TargetOptions configuration;

    @Mixin
    private SearchOptions search;

    @Option(
            names = "--executions",
            paramLabel = "N",
            description = "The number of executions, or replays of the schedule (default: " + DEFAULT_EXECUTIONS
                    + ").")
    private int executions = DEFAULT_EXECUTIONS;

    @Option(
            names = "--record",
            paramLabel = "FILE",
            description = "Only record the executions to a file.")
    private Path record;

    @Override
    public Integer call() throws Exception {
        UsageException.requirePositive("--executions", executions);
        Schedule schedule = configuration.schedule(subject, environment().catalog().names());
        Header asked = search.checks()
                .in(schedule == null
                        ? configuration.header(subject, search.seed(environment().seed()))
                        : schedule.header());
        if (schedule == null) {
            output().seed(asked.seed(), search.seedGiven());
        }
        try (ResolvedTarget opened = schedule == null
                ? environment().open(asked, configuration)
                : environment().open(asked, configuration.classPath())) {
            Header header = opened.header();
            AuditPlan plan = new AuditPlan(opened, schedule, search.runOptions(header, opened.target()),
                    search.strategy(header.timing()), search.settings(opened.target(), header), executions);
            status().begins(record == null ? "recording and comparing executions" : "recording executions");
            if (record != null) {
                return recordOnly(plan);
            }
            output().heading(schedule == null ? "seed " + header.seed() + ": " + subject : subject);
            Audit audit = new Audit(plan, environment().freshJvm(), childArguments());
            return report(audit.run(() -> opened.ofSize(header.nodes())), header);
        }
    }

    private int recordOnly(AuditPlan plan) {
        AuditPlan.Recorded recorded = plan.record(plan.target().target(), false, record);
        String message = recorded.message();
        output().line(message != null ? message : extent(recorded.steps()) + " recorded in " + record);
        output().result(JsonParts.result(recorded.exit(), message)
                .put("executions", executions)
                .put("events", recorded.steps())
                .put("recording", record));
        return recorded.exit();
    }

    /** Returns the arguments for the child JVMs, without {@code --record}. */
    private List<String> childArguments() {
        return output().argumentsWithSeed().stream().filter(a -> !a.equals("--json") && !a.equals("--quiet")).toList();
    }

    private int report(Audit.Verdict verdict, Header header) {
        // The difference is printed even with --quiet.
        lines(verdict).forEach(output()::line);
        if (verdict.exit() != ExitCode.OK) {
            output().line("reproduce it with");
            output().line(Launch.commandLine(childArguments()));
        }
        Difference difference = verdict.difference();
        output().result(JsonParts.result(verdict.exit(), verdict.message())
                .put("target", header.target())
                .put("bugs", header.bugs())
                .put("seed", header.seed())
                .put("executions", executions)
                .put("events", verdict.steps())
                .put("compared", verdict.compared())
                .put("difference", difference == null ? null : json(verdict.compared(), difference)));
        return verdict.exit();
    }

    private String extent(long events) {
        return Quantity.of(executions, "execution") + ", " + Quantity.of(events, "event");
    }

    private List<String> lines(Audit.Verdict verdict) {
        if (verdict.difference() == null) {
            return verdict.exit() != ExitCode.OK
                    ? List.of(verdict.message())
                    : List.of("all runs are identical: " + extent(verdict.steps()) + ", compared with "
                            + String.join("; ", verdict.compared()));
        }
        Difference d = verdict.difference();
        List<String> lines = new ArrayList<>();
        lines.add(verdict.message());
        d.context().forEach(line -> lines.add("    " + line));
        lines.add("  < " + (d.first() == null ? "(the end)" : d.first()));
        lines.add("  > " + (d.second() == null ? "(the end)" : d.second()));
        lines.add("  suspects:");
        d.suspects().forEach(suspect -> lines.add("    " + suspect));
        return lines;
    }

    private static Json json(List<String> compared, Difference d) {
        return new Json()
                .put("against", compared.get(compared.size() - 1))
                .put("execution", d.execution())
                .put("line", d.line())
                .put("context", d.context())
                .put("first", d.first())
                .put("second", d.second())
                .put("suspects", d.suspects());
    }
}
