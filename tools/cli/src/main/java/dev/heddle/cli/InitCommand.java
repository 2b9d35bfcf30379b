package dev.heddle.cli;

import dev.heddle.cli.init.BuiltModule;
import dev.heddle.cli.init.FirstScenario;
import dev.heddle.cli.init.MainClass;
import dev.heddle.cli.init.ProjectBuild;
import dev.heddle.cli.init.ScenarioFile;
import dev.heddle.cli.report.JsonParts;
import dev.heddle.harness.inject.command.RequestResults;
import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.harness.support.file.WholeFile;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.fork.ForkedJvm;
import dev.heddle.runner.obligation.ObligationType;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.process.FreshJvm;
import dev.heddle.runner.process.Launch;
import dev.heddle.runner.request.RunRequest;
import dev.heddle.runner.request.RunTask;
import dev.heddle.runner.result.RunResult;
import dev.heddle.runner.result.SearchSummary;
import dev.heddle.runner.settings.SettingValues;
import dev.heddle.runner.settings.Settings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heddle init}: writes a first scenario, and runs it once. */
@Command(name = "init", description = "Write a starter scenario for the service in this directory, and run it once.")
final class InitCommand extends Subcommand {
    /** The settings of a run that only shows whether the service starts and replies. */
    private static final SettingValues FIRST_RUN = SettingValues.NONE.with(Settings.EXECUTIONS, 1)
            .with(Settings.ROUNDS, 1).with(Settings.JOBS, 1).with(Settings.FAULTS, "none")
            .with(Settings.NO_MINIMIZE, true).with(Settings.INVARIANTS, "no-uncaught-exception");

    @Parameters(paramLabel = "MAIN", arity = "0..1", description = "The main class, if the project has several.")
    private String wanted;

    @Option(names = "--no-run", description = "Only write the scenario.")
    private boolean noRun;

    @Option(names = "--module", paramLabel = "DIR",
            description = "Run no build tool, but use this module, which you have compiled. Needs MAIN.")
    private Path compiled;

    @Option(names = "--classpath", paramLabel = "JARS", split = ":",
            description = "With --module: its classpath. Unless --no-run is given, with the compiled scenario.")
    private List<Path> classPath = new ArrayList<>();

    @Option(names = "--jvm-option", paramLabel = "OPTION",
            description = "With --module: an option of the JVM that normally runs it; repeatable.")
    private List<String> jvmOptions = new ArrayList<>();

    @Override
    public Integer call() {
        if (compiled == null && !(classPath.isEmpty() && jvmOptions.isEmpty())) {
            throw new UsageException("--classpath and --jvm-option require --module; add it, or remove them");
        }
        if (compiled != null && (wanted == null || classPath.isEmpty())) {
            throw new UsageException("--module requires the main class and --classpath, as in"
                    + " init shop.Main --module . --classpath classes");
        }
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

    /** Writes the scenario or, once the user or sbt has compiled it, runs it. */
    private int withinBuild() throws IOException {
        FirstScenario scenario = new FirstScenario(
                MainClass.named(compiled, wanted), new BuiltModule(Path.of(""), compiled, classPath, jvmOptions));
        ScenarioFile file = scenario.file();
        int exit = ExitCode.OK;
        if (noRun) {
            write(scenario);
        } else if (Files.exists(file.path())) {
            exit = run(file, classPath, List.of(), compiled.resolve("target/heddle"));
        } else {
            write(scenario);
            output().line("compile it, add its classes to --classpath, and run this command again");
        }
        output().result(JsonParts.result("initialized", exit, null).put("files", List.of(file.path().toString()))
                .put("commands", List.of()));
        return exit;
    }

    private int run(ScenarioFile file, List<Path> entries, List<String> flags, Path out) throws IOException {
        // The child reports its own progress.
        status().clear();
        List<String> options = new ArrayList<>(FreshJvm.inheritedFlags());
        options.addAll(flags);
        RunRequest request =
                new RunRequest(new RunTask.Fuzz(file.className(), RunTask.Regressions.SKIP), entries, FIRST_RUN, out);
        RunResult result = new ForkedJvm(ForkedJvm.Host.in(Path.of("")), Launch.classPath(), options)
                .run(request, output()::note);
        int exit = exitOfFirstRun(result);
        if (exit == ExitCode.OK) {
            output().line("the service starts; now add your requests and properties to " + file.path());
        } else {
            output().remark(result.verdict().reason());
            result.cases().forEach(one -> one.body().forEach(output()::note));
            output().line("the first run did not pass; edit " + file.path() + ", and run this command again:");
            output().line("  for a missing setting, add .env(NAME, VALUE) or .property(NAME, VALUE) to the process");
            output().line("  for a missing server, add .uses(...) with Postgres, Kafka or an HttpService");
            output().line("  for a missing table, add .script(FILE) to the database");
        }
        return exit;
    }

    /** Accepts a service that replies, even if one execution has checked too little for a pass. */
    private int exitOfFirstRun(RunResult result) {
        int exit = result.verdict().exit();
        Optional<SearchSummary> search = result.search().filter(one -> one.failures().isEmpty());
        if (exit != ExitCode.INCONCLUSIVE || search.isEmpty()) {
            return exit;
        }
        if (search.get().evidence().unmet().stream().anyMatch(one -> one.type() == ObligationType.STARTED)) {
            return exit;
        }
        RequestResults requests = search.get().tally().statistics().coverage().requests();
        if (requests.hasAnySucceeded()) {
            return ExitCode.OK;
        }
        if (requests.byKind().values().stream()
                .anyMatch(one -> one.outcome() == RequestResults.RequestOutcome.REJECTED)) {
            output().remark(
                    "the service rejects or redirects the request; replace it in clientsSend before you search");
            return ExitCode.OK;
        }
        return exit;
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
