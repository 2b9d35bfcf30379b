package dev.heddle.cli;

import dev.heddle.cli.help.CommandHelp;
import dev.heddle.cli.help.ListedUnder;
import dev.heddle.cli.option.ClassPathOption;
import dev.heddle.cli.report.JsonParts;
import dev.heddle.cli.report.MinimizeReport;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.minimizer.Minimized;
import dev.heddle.minimizer.MinimizerOptions;
import dev.heddle.minimizer.Tuning;
import dev.heddle.minimizer.engine.FreshExecutions;
import dev.heddle.report.json.Json;
import dev.heddle.report.page.ReportPage;
import dev.heddle.runner.Recordings;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.RunContext;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.Verifier;
import dev.heddle.runner.explain.Explainer;
import dev.heddle.runner.minimize.Minimization;
import dev.heddle.runner.minimize.MinimizedFailure;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.result.SavedSchedule;
import dev.heddle.runner.save.RunFiles;
import dev.heddle.runner.schedule.ScheduleFile;
import dev.heddle.runner.settings.OptionGroup;
import dev.heddle.runner.settings.Setting;
import dev.heddle.runner.settings.Settings;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heddle minimize}: minimizes a saved schedule. */
@Command(name = "minimize", description = {
    "Make a saved schedule as short as possible.",
    "Tries harder than 'fuzz' does. Exits with 10 if the violation occurs."})
final class MinimizeCommand extends Subcommand {
    @Parameters(paramLabel = "SCHEDULE", description = "The schedule to minimize. The original file is not modified.")
    private String file;

    @Mixin
    private ClassPathOption classPath;

    @ListedUnder(OptionGroup.OUTPUT)
    @Option(names = "--out", paramLabel = "DIR", description = "The directory for the run's files. Default: runs.")
    private String out = "runs";

    MinimizeCommand() {
        super(Settings.about(Setting.Topic.CHECKS), Settings.TIME);
    }

    @Override
    CommandHelp help() {
        return new CommandHelp()
                .example("Shorten a failure that 'heddle fuzz' has saved",
                        "heddle minimize runs/raft-raft-45-1/found.schedule")
                .example("Spend at most five minutes on your own scenario's failure",
                        "heddle minimize found.schedule --time 5m --classpath 'classes:lib/*'")
                .common("--classpath", "Your classes and libraries, unless the target is bundled.")
                .common("--time", "The time limit, such as 30s or 5m. Default: no limit.")
                .common("--out", "The directory for the shorter schedule. Default: runs.")
                .describing("--time", "The time limit, such as 30s or 5m. Default: no limit.");
    }

    @Override
    public Integer call() {
        ScheduleFile source = readSchedule(file);
        Schedule schedule = source.schedule();
        try (ResolvedTarget resolved = environment().open(schedule.header(), classPath)) {
            resolved.checkNames(file, schedule);
            RunFiles files = RunFiles.below(out, schedule.header(), output()::remark);
            RunContext context = environment().context(classPath, new TerminalListener(output(), status(), true));
            MinimizerOptions options = new MinimizerOptions(Tuning.THOROUGH_EFFORT,
                    Faults.moves(resolved.target().faults(), resolved.target().preferences().weights()), false,
                    settings().limit(Settings.TIME));
            Minimization.Terms terms = new Minimization.Terms(FreshExecutions.BY_DEFAULT, options);
            Header header = schedule.header().withNodes(resolved.header().nodes());
            Recordings recordings = new Recordings(resolved);
            MinimizedFailure result = new Minimization(context, recordings, files, terms)
                    .run(new Schedule(header, schedule.events()), source.origin(), 0);
            Optional<Path> page = Optional.empty();
            if (result.replayable()) {
                Explainer.Shown found = new Explainer.Shown("found", schedule, Path.of(file));
                page = Optional.ofNullable(new Explainer(context, recordings, files)
                        .savePage(Explainer.PAGE, List.of(result.shown(), found), result.explanation(), null));
            }
            return report(result, page, context.verifier());
        } catch (UsageException e) {
            throw e.about(file);
        }
    }

    private int report(MinimizedFailure result, Optional<Path> page, Verifier verifier) {
        int exit = environment().interrupts().requested() ? ExitCode.INTERRUPTED : result.exit();
        Stream.concat(page.stream(), result.summary().files()).forEach(output().layout()::addPath);
        output().paragraph(new MinimizeReport(result.summary()).lines());
        page.flatMap(ReportPage::logBeside).ifPresent(log -> output().detail("log: " + log));
        page.ifPresent(path -> output().detail("report: " + path));
        if (result.replayable()) {
            output().detail("replay it with");
            output().verbatim(verifier.command(result.schedule()));
        }
        output().result(json(result, exit).put("report", page));
        return exit;
    }

    private Json json(MinimizedFailure result, int exit) {
        MinimizeReport report = new MinimizeReport(result.summary());
        Optional<Minimized> minimized = Optional.ofNullable(result.minimized());
        return JsonParts.result(exit, report.message())
                .put("schedule", file)
                .put("violation", minimized.map(done -> JsonParts.violation(done.execution().violation())))
                .put("explanation", result.explanation().lines())
                .put("rejected", report.rejection())
                .put("found", minimized.map(
                        done -> JsonParts.size(SavedSchedule.Counts.of(done.start().schedule())).put("schedule", file)))
                .put("minimized", report.json());
    }
}
