package dev.heddle.cli;

import dev.heddle.cli.help.CommandHelp;
import dev.heddle.cli.help.ListedUnder;
import dev.heddle.cli.option.TargetOptions;
import dev.heddle.cli.report.JsonParts;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.search.SearchOptions;
import dev.heddle.harness.search.determinism.TraceComparison.Difference;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.report.json.Json;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.audit.Audit;
import dev.heddle.runner.audit.AuditPlan;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.process.Launch;
import dev.heddle.runner.settings.OptionGroup;
import dev.heddle.runner.settings.SearchSettings;
import dev.heddle.runner.settings.Setting;
import dev.heddle.runner.settings.SettingValues;
import dev.heddle.runner.settings.Settings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heddle audit}: repeats executions in different environments and compares them. */
@Command(name = "audit", description = {
    "Check that a target is deterministic.",
    "Repeats executions in JVMs with different hash codes, class archives, locales, time zones and compilers."
            + " Shows the first difference, and exits with 11 if there is one."})
final class AuditCommand extends Subcommand {
    static final int DEFAULT_EXECUTIONS = 20;

    @Parameters(paramLabel = "TARGET|SCHEDULE",
            description = "A scenario class, a bundled target, or a saved schedule.")
    private String subject;

    @Mixin
    private TargetOptions configuration;

    @ListedUnder(OptionGroup.OUTPUT)
    @Option(
            names = "--record",
            paramLabel = "FILE",
            description = "Record the executions to a file without comparing them.")
    private Path record;

    private int executions;

    AuditCommand() {
        super(Settings.about(Setting.Topic.TARGET, Setting.Topic.EXECUTION, Setting.Topic.CHECKS), Settings.SEED,
                Settings.EXECUTIONS);
    }

    @Override
    CommandHelp help() {
        return new CommandHelp()
                .example("Check your scenario", "heddle audit shop.ShopScenario --classpath 'classes:lib/*'")
                .example("Find out why a failure does not replay",
                        "heddle audit found.schedule --classpath 'classes:lib/*'")
                .common("--classpath", "Your classes and libraries, unless the target is bundled.")
                .common("--executions", "The number of executions. Default: " + DEFAULT_EXECUTIONS + ".")
                .common("--seed", "Repeat an earlier check. Default: a new seed.")
                .describing("--executions", "The number of executions. Default: " + DEFAULT_EXECUTIONS + ".")
                .describing("--seed", "The seed for all random choices. Default: a new seed, which is printed.");
    }

    @Override
    public Integer call() throws Exception {
        SettingValues values = settings();
        executions = (int) Math.min(Integer.MAX_VALUE,
                values.withDefaultLimit(Settings.EXECUTIONS, DEFAULT_EXECUTIONS).get(Settings.EXECUTIONS));
        Optional<Schedule> schedule = configuration.schedule(subject, environment().catalog().names(), values);
        try (ResolvedTarget opened = schedule.map(this::openRecorded).orElseGet(this::openNew)) {
            Header header = opened.header();
            SearchOptions search = new SearchSettings(values).search(opened);
            AuditPlan plan = new AuditPlan(opened, schedule.orElse(null), search, executions);
            if (record != null) {
                status().begins("recording executions");
                return recordOnly(plan);
            }
            status().begins("recording and comparing executions");
            output().heading(schedule.isPresent() ? subject : "seed " + header.seed() + ": " + subject);
            Audit audit = new Audit(plan, environment().freshJvm(), childArguments());
            return report(audit.run(() -> opened.ofSize(header.nodes())), header);
        }
    }

    private ResolvedTarget openRecorded(Schedule schedule) {
        Header header = new SearchSettings(settings()).withChecks(schedule.header());
        return environment().open(header, configuration.classPath());
    }

    private ResolvedTarget openNew() {
        long seed = settings().find(Settings.SEED).orElse(environment().seed());
        Header header = configuration.header(subject, seed, settings());
        output().seed(seed, settings().has(Settings.SEED));
        return environment().open(header, configuration.classPath(), settings());
    }

    private int recordOnly(AuditPlan plan) {
        AuditPlan.Recorded recorded = plan.record(plan.target().target(), false, record);
        String message = recorded.message();
        output().verbatim(message != null ? message : statistics(recorded.steps()) + " recorded in " + record);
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
        lines(verdict).forEach(output()::verbatim);
        if (verdict.exit() != ExitCode.OK) {
            output().verbatim("reproduce it with");
            output().verbatim(Launch.commandLine(childArguments()));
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

    private String statistics(long events) {
        return Quantity.of(executions, "execution") + ", " + Quantity.of(events, "event");
    }

    private List<String> lines(Audit.Verdict verdict) {
        Difference difference = verdict.difference();
        if (difference == null && verdict.exit() == ExitCode.OK) {
            return List.of("all runs are identical: " + statistics(verdict.steps()) + ", compared with "
                    + String.join("; ", verdict.compared()));
        }
        if (difference == null) {
            return List.of(verdict.message());
        }
        List<String> lines = new ArrayList<>();
        lines.add(verdict.message());
        difference.context().forEach(line -> lines.add("    " + line));
        lines.add("  < " + Objects.requireNonNullElse(difference.first(), "(the end)"));
        lines.add("  > " + Objects.requireNonNullElse(difference.second(), "(the end)"));
        lines.add("  the usual cause is state that outlives an execution; create it in an actor or in the main method");
        lines.add("  suspects:");
        lines.add("    an object that the scenario method created, such as a random generator, or its identity hash");
        lines.add("    iteration over a HashMap or HashSet whose keys outlive an execution");
        lines.add("    the hash code of a JDK class, such as String.class, which depends on the JVM's class archive");
        lines.add("    a real file, or a clock that Heddle does not control");
        return lines;
    }

    private static Json json(List<String> compared, Difference difference) {
        return new Json()
                .put("against", compared.getLast())
                .put("execution", difference.execution())
                .put("line", difference.line())
                .put("context", difference.context())
                .put("first", difference.first())
                .put("second", difference.second());
    }
}
