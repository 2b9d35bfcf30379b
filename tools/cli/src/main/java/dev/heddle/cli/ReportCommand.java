package dev.heddle.cli;

import dev.heddle.cli.option.ClassPathOption;
import dev.heddle.report.page.ReportPage;
import dev.heddle.runner.process.Launch;
import dev.heddle.runner.settings.Setting;
import dev.heddle.runner.settings.Settings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heddle report}: writes an HTML page about a saved schedule. */
@Command(name = "report", description = "Write an HTML page about a saved schedule.")
final class ReportCommand extends Subcommand {
    private static final String OUT = "--output";

    @Parameters(paramLabel = "SCHEDULE", description = "The file to show.")
    private String file;

    @Option(
            names = {"-o", OUT},
            paramLabel = "FILE",
            description = "The HTML file (default: the schedule's name with .html).")
    private String page;

    @Mixin
    private ClassPathOption classPath;

    ReportCommand() {
        super(Settings.about(Setting.Topic.CHECKS));
    }

    @Override
    public Integer call() {
        if (page != null) {
            TextFile.check(OUT, page, file);
        }
        RecordedSchedule recorded = RecordedSchedule.of(environment(), readSchedule(file), classPath);
        if (!recorded.followed()) {
            recorded.verdict().lines().forEach(output()::line);
            return finished(recorded, null);
        }
        String written = page == null
                ? Path.of(file).resolveSibling(recorded.execution().name() + ".html").toString()
                : page;
        List<String> arguments = new ArrayList<>(List.of("replay", file));
        arguments.addAll(settings().arguments(Settings.about(Setting.Topic.CHECKS)));
        arguments.addAll(classPath.arguments());
        String command = Launch.replayCommand(file, arguments);
        ReportPage report = new ReportPage(List.of(recorded.execution()), command, null);
        TextFile.write(environment(), OUT, written, report.html());
        output().detail(recorded.verdict().lines().get(0));
        output().line("report: " + written);
        return finished(recorded, written);
    }

    private int finished(RecordedSchedule recorded, String written) {
        output().result(recorded.json().put("violation", recorded.verdict().violation()).put("report", written));
        return recorded.exit();
    }
}
