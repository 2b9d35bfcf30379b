package dev.heddle.cli;

import dev.heddle.cli.option.ClassPathOption;
import dev.heddle.cli.report.ReplayVerdict;
import dev.heddle.report.export.Export;
import dev.heddle.report.export.JsonEvents;
import dev.heddle.report.export.Mermaid;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.settings.Setting;
import dev.heddle.runner.settings.Settings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heddle export}: a saved schedule in the format of another tool. */
@Command(name = "export", description = "Export a saved schedule for another tool.")
final class ExportCommand extends Subcommand {
    private static final String OUT = "--output";

    @Parameters(paramLabel = "SCHEDULE", description = "The file to export.")
    private String file;

    @Option(names = "--mermaid", description = "Write a Mermaid sequence diagram, for issues and Markdown.")
    private boolean mermaid;

    @Option(names = "--json", description = "Export as JSON.")
    private boolean json;

    @Option(names = {"-o", OUT}, paramLabel = "FILE", description = "The file to write (default: standard output).")
    private String out;

    @Mixin
    private ClassPathOption classPath;

    @Option(names = "--debug", description = "Log everything, with stack traces of errors.")
    private boolean debug;

    ExportCommand() {
        super(Settings.about(Setting.Topic.CHECKS));
    }

    @Override
    public Integer call() {
        if (mermaid == json) {
            throw new UsageException("choose one of --mermaid and --json");
        }
        Export export = mermaid ? new Mermaid() : new JsonEvents();
        if (out != null) {
            TextFile.check(OUT, out, file);
        }
        RecordedSchedule recorded = RecordedSchedule.of(environment(), readSchedule(file), classPath);
        ReplayVerdict verdict = recorded.verdict();
        if (!recorded.followed()) {
            verdict.lines().forEach(output()::note);
            output().failed(verdict.exit(), verdict.message());
            return verdict.exit();
        }
        TextFile.write(environment(), OUT, out == null ? TextFile.STANDARD_OUTPUT : out,
                export.write(recorded.execution().diagram()));
        if (verdict.exit() == ExitCode.NOT_REPRODUCED) {
            output().remark(verdict.lines().get(0));
        }
        if (out != null) {
            output().result(recorded.json().put("export", out));
        }
        return recorded.exit();
    }
}
