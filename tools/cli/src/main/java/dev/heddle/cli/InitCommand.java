package dev.heddle.cli;

import dev.heddle.cli.init.BuiltModule;
import dev.heddle.cli.init.FirstScenario;
import dev.heddle.cli.init.MainClass;
import dev.heddle.cli.init.ProjectBuild;
import dev.heddle.cli.init.ScenarioFile;
import dev.heddle.cli.report.JsonParts;
import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.harness.support.file.WholeFile;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.process.FreshJvm;
import dev.heddle.runner.process.Launch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heddle init}: writes a first scenario, and runs it once. */
@Command(name = "init", description = "Write a starter scenario for the service in this directory, and run it once.")
final class InitCommand extends Subcommand {
    /** The options of a run that only shows whether the service starts and replies. */
    private static final List<String> FIRST_RUN = List.of("--seed=1", "--executions=1", "--rounds=1", "--jobs=1",
            "--faults=none", "--no-minimize", "--smoke-test", "--invariant=no-uncaught-exception");

    @Parameters(paramLabel = "MAIN", arity = "0..1", description = "The main class, if the project has several.")
    private String wanted;

    @Option(names = "--no-run", description = "Only write the scenario.")
    private boolean noRun;

    @Option(names = "--module", hidden = true, description = "The module that a build tool has compiled.")
    private Path compiled;

    @Option(names = "--classpath", hidden = true, split = ":", description = "The classpath of that module.")
    private List<Path> classPath = new ArrayList<>();

    @Option(names = "--jvm-option", hidden = true, description = "A JVM option of that module.")
    private List<String> jvmOptions = new ArrayList<>();

    @Override
    public Integer call() {
        try {
            return compiled == null ? withBuild(ProjectBuild.in(Path.of(""))) : withinBuild();
        } catch (IOException | UncheckedIOException e) {
            throw new UsageException("cannot build or read the project: " + e.getMessage(), e);
        }
    }

    private int withBuild(ProjectBuild build) throws IOException {
        MainClass main = MainClass.choose(build.project(), wanted);
        status().begins("building the project");
        BuiltModule module = build.build(main.module(), output()::note);
        FirstScenario scenario = new FirstScenario(main, module);
        write(scenario);
        ScenarioFile file = scenario.file();
        List<String> flags = module.jdkOptions();
        int exit = noRun ? ExitCode.OK : run(file, file.compile(build, module, output()::note), flags, build.output());
        String search = Launch.commandLine(flags, List.of("fuzz", file.path().toString()));
        if (exit == ExitCode.OK) {
            output().detail("search for failures with");
            output().verbatim(search);
        }
        output().result(JsonParts.result("initialized", exit, null)
                .put("files", List.of(file.path().toString())).put("commands", List.of(search)));
        return exit;
    }

    /** Writes the scenario or, once the calling build tool has compiled it, runs it. */
    private int withinBuild() throws IOException {
        FirstScenario scenario = new FirstScenario(
                MainClass.named(compiled, wanted), new BuiltModule(Path.of(""), compiled, classPath, jvmOptions));
        if (!noRun) {
            return run(scenario.file(), classPath, List.of(), compiled.resolve("target/heddle"));
        }
        write(scenario);
        return ExitCode.OK;
    }

    private int run(ScenarioFile file, List<Path> entries, List<String> flags, Path out) throws IOException {
        status().begins("starting the service");
        List<String> arguments = new ArrayList<>(List.of("fuzz", file.className(), "--out=" + out));
        arguments.addAll(FIRST_RUN);
        entries.forEach(entry -> arguments.add("--classpath=" + entry));
        FreshJvm.Result result = environment().freshJvm().run(flags, arguments);
        if (result.exit() == ExitCode.OK) {
            result.err().lines().forEach(output()::note);
            output().line("the service starts; now add your requests and properties to " + file.path());
        } else {
            result.text().lines().forEach(output()::note);
            output().line("the first run did not pass; edit " + file.path() + ", and run this command again:");
            output().line("  for a missing setting, add .env(NAME, VALUE) or .property(NAME, VALUE) to the process");
            output().line("  for a missing server, add .uses(...) with Postgres, Kafka or an HttpService");
            output().line("  for a missing table, add .script(FILE) to the database");
        }
        return result.exit();
    }

    private void write(FirstScenario scenario) {
        Path file = scenario.file().path();
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            output().detail("kept " + file + ", which already exists");
            return;
        }
        try {
            Files.createDirectories(file.getParent());
            WholeFile.write(file, scenario.text());
        } catch (IOException e) {
            throw new UsageException("cannot write to " + file + ": " + FileErrors.to(file, e), e);
        }
        scenario.findings().forEach(finding -> output().detail("found " + finding));
        output().detail("wrote " + file);
    }
}
