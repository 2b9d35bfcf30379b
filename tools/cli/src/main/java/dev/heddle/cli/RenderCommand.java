package dev.heddle.cli;

import dev.heddle.cli.help.CommandHelp;
import dev.heddle.cli.help.ListedUnder;
import dev.heddle.cli.option.ClassPathOption;
import dev.heddle.cli.report.JsonParts;
import dev.heddle.cli.report.ReplayReport;
import dev.heddle.report.JsonEvents;
import dev.heddle.report.SpaceTime;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.report.explanation.SystemLog;
import dev.heddle.report.json.Json;
import dev.heddle.report.page.RecordedExecution;
import dev.heddle.report.page.ReportPage;
import dev.heddle.runner.Replay;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.process.Launch;
import dev.heddle.runner.result.CaseResult;
import dev.heddle.runner.run.ReplayJudge;
import dev.heddle.runner.schedule.ScheduleFile;
import dev.heddle.runner.settings.OptionGroup;
import dev.heddle.runner.settings.Setting;
import dev.heddle.runner.settings.Settings;
import dev.heddle.runner.verdict.Status;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that replays a saved schedule, and writes the execution in a particular format. */
abstract sealed class RenderCommand extends Subcommand {
    private static final String OUT = "--output";

    @Parameters(paramLabel = "SCHEDULE", description = "The file to replay.")
    String file;

    @ListedUnder(OptionGroup.OUTPUT)
    @Option(names = {"-o", OUT}, paramLabel = "FILE", description = "The file to write.")
    String out;

    @Mixin
    ClassPathOption classPath;

    private record Replayed(ReplayReport report, RecordedExecution execution) {}

    RenderCommand() {
        super(Settings.about(Setting.Topic.CHECKS));
    }

    /** Prints the verdict of a replay that has completed. */
    abstract void announce(String headline);

    /** Writes an execution whose replay has completed, and prints the result. */
    abstract void render(RecordedExecution execution, Json result);

    @Override
    public final Integer call() {
        if (out != null) {
            TextFile.check(OUT, out, file);
        }
        ScheduleFile source = readSchedule(file);
        if (source.schedule().events().isEmpty()) {
            throw new UsageException(file + ": the schedule has no events; specify one saved by 'fuzz'");
        }
        Replayed replayed = replay(source);
        ReplayReport report = replayed.report();
        // Showing a violation counts as success.
        int exit = report.exit() == ExitCode.VIOLATION ? ExitCode.OK : report.exit();
        Json result = JsonParts.result(ExitCode.outcome(report.exit()), exit, report.message())
                .put("schedule", file).put("violation", report.violation());
        if (isComplete(report)) {
            render(replayed.execution(), result);
        } else {
            output().note(report.headline());
            report.details().forEach(output()::note);
            output().result(result);
        }
        return exit;
    }

    private static boolean isComplete(ReplayReport report) {
        return report.result().status() != Status.DIVERGED && report.result().status() != Status.UNSUPPORTED;
    }

    private Replayed replay(ScheduleFile source) {
        String name = ScheduleFile.stem(Path.of(file).getFileName().toString());
        try (ResolvedTarget target = environment().open(source.schedule().header(), classPath)) {
            status().begins("replaying " + name);
            Replay.Result result = source.followed(() -> target.record(source.schedule()));
            CaseResult judged = ReplayJudge.of(source, target, settings()).asReproduction(result);
            ReplayReport report = new ReplayReport(file, judged);
            if (isComplete(report)) {
                announce(report.headline());
            }
            SpaceTime diagram = new SpaceTime(source.schedule(), result.record(), result.outcome());
            Explanation explanation = result.explanation(target);
            return new Replayed(report, RecordedExecution.of(name, diagram, explanation, target::sourceOf));
        } catch (UsageException e) {
            throw e.about(file);
        }
    }

    /** {@code heddle report}. */
    @Command(name = "report", description = "Write an HTML page with a diagram of a saved schedule.")
    static final class AsPage extends RenderCommand {
        @Override
        CommandHelp help() {
            return new CommandHelp()
                    .example("Write minimized.html next to the schedule",
                            "heddle report runs/raft-raft-45-1/minimized.schedule")
                    .example("Write the page for your own scenario's failure",
                            "heddle report found.schedule -o failure.html --classpath 'classes:lib/*'")
                    .common("--classpath", "Your classes and libraries, unless the target is bundled.")
                    .common("--output", "The page to write. Default: next to the schedule.")
                    .describing("--output", "The page to write. Default: next to the schedule.");
        }

        @Override
        void announce(String headline) {
            output().layout().addPath(Path.of(file));
            output().detail(headline);
        }

        @Override
        void render(RecordedExecution execution, Json result) {
            String page = out == null ? Path.of(file).resolveSibling(execution.name() + ".html").toString() : out;
            List<String> arguments = new ArrayList<>(List.of("replay", file));
            arguments.addAll(settings().arguments(Settings.about(Setting.Topic.CHECKS)));
            arguments.addAll(classPath.shortArguments(Path.of(page).resolveSibling("")));
            ReportPage report = new ReportPage(List.of(execution), Launch.replayCommand(file, arguments), null);
            TextFile.write(environment(), OUT, page, report.html());
            SystemLog log = execution.explanation().figures().log();
            if (!log.entries().isEmpty()) {
                String logFile = ReportPage.logNameFor(page);
                TextFile.write(environment(), OUT, logFile, log.text());
                output().layout().addPath(Path.of(logFile));
                output().line("log: " + logFile);
            }
            output().layout().addPath(Path.of(page));
            output().line("report: " + page);
            output().result(result.put("report", page));
        }
    }

    /** {@code heddle export}. */
    @Command(name = "export", description = "Write all steps of a saved schedule as JSON.")
    static final class AsJson extends RenderCommand {
        @Override
        CommandHelp help() {
            return new CommandHelp()
                    .example("Save the steps for another tool",
                            "heddle export runs/raft-raft-45-1/minimized.schedule -o steps.json")
                    .common("--classpath", "Your classes and libraries, unless the target is bundled.")
                    .common("--output", "The file to write. Default: standard output.")
                    .describing("--output", "The file to write. Default: standard output.");
        }

        @Override
        void announce(String headline) {
            output().remark(headline);
        }

        @Override
        void render(RecordedExecution execution, Json result) {
            TextFile.write(environment(), OUT, out == null ? TextFile.STANDARD_OUTPUT : out,
                    JsonEvents.object(execution.diagram()) + "\n");
            if (out != null) {
                output().result(result.put("export", out));
            }
        }
    }
}
