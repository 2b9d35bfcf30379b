package dev.heddle.cli;

import dev.heddle.cli.FirstRun.Compiled;
import dev.heddle.cli.FirstRun.Report;
import dev.heddle.cli.help.CommandHelp;
import dev.heddle.cli.help.ListedUnder;
import dev.heddle.cli.option.ClassPathOption;
import dev.heddle.cli.report.JsonParts;
import dev.heddle.extensions.init.BuiltModule;
import dev.heddle.extensions.init.FirstScenario;
import dev.heddle.extensions.init.MainChoice;
import dev.heddle.extensions.init.MainClass;
import dev.heddle.extensions.init.ProjectBuild;
import dev.heddle.extensions.init.RequestOutcomes;
import dev.heddle.extensions.init.ScenarioFile;
import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.harness.support.file.ProjectDirectory;
import dev.heddle.harness.support.file.WholeFile;
import dev.heddle.requests.RequestSearch.NewFile;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.process.Launch;
import dev.heddle.runner.settings.OptionGroup;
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

/** {@code heddle init}: writes a first scenario and its requests, and runs them once. */
@Command(name = "init", description = {
    "Write a scenario for the service in this directory, and try it.",
    "Builds the project with Maven, Gradle or sbt, writes the scenario and its requests to src/heddle, and prints"
            + " the 'fuzz' command to run next."})
final class InitCommand extends Subcommand {
    private static final Report NOT_RUN = new Report(ExitCode.OK, RequestOutcomes.NONE);

    @Parameters(paramLabel = "MAIN", arity = "0..1", description = "The main class, if the project has several.")
    private String wanted;

    @ListedUnder(OptionGroup.RUN)
    @Option(names = "--no-run", description = "Only write the scenario and its requests.")
    private boolean noRun;

    @ListedUnder(OptionGroup.OTHER_BUILD)
    @Option(names = "--module", paramLabel = "DIR",
            description = "Run no build tool, but use this module, which you have compiled. Needs MAIN.")
    private Path compiled;

    @ListedUnder(OptionGroup.OTHER_BUILD)
    @Option(names = "--classpath", paramLabel = "JARS", split = ":",
            description = "The classpath of --module. Add the scenario once you have compiled it.")
    private List<Path> classPath = new ArrayList<>();

    @ListedUnder(OptionGroup.OTHER_BUILD)
    @Option(names = "--jvm-option", paramLabel = "OPTION",
            description = "An option of the JVM that normally runs --module. Repeatable.")
    private List<String> jvmOptions = new ArrayList<>();

    @Override
    CommandHelp help() {
        return new CommandHelp()
                .example("Start in your project's root directory", "heddle init")
                .example("Choose among several main classes", "heddle init shop.Main")
                .example("Use a project that you have compiled yourself",
                        "heddle init shop.Main --module . --classpath classes:lib/shop.jar")
                .common("--no-run", "Only write the scenario and its requests.");
    }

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
        MainChoice choice = MainChoice.in(build.project(), wanted);
        status().begins("building the project");
        BuiltModule module = build.build(choice.module(), output()::note);
        MainClass main = choice.choose(module);
        output().detail("found " + main.description());
        FirstScenario scenario = read(main, module);
        write(scenario);
        List<String> flags = module.jdkOptions();
        Report report = NOT_RUN;
        if (!noRun) {
            List<Path> entries = scenario.file().compile(build, module, output()::note);
            report = run(scenario, new Compiled(entries, flags, build.output()));
        }
        String search = Launch.commandLine(flags, List.of("fuzz", scenario.file().path().toString()));
        return suggestSearch(scenario, report, search);
    }

    /** Writes the scenario or, once the user or sbt has compiled it, runs it. */
    private int withinBuild() throws IOException {
        MainClass main = MainClass.named(compiled, wanted);
        BuiltModule module = new BuiltModule(Path.of(""), compiled, classPath, jvmOptions);
        FirstScenario scenario = read(main, module);
        if (!noRun && Files.exists(scenario.file().path())) {
            return runCompiled(scenario, module);
        }
        output().detail("found " + main.description());
        write(scenario);
        if (!noRun) {
            explainCompilation(scenario, module);
        } else if (!scenario.hasRequests()) {
            output().detail(nextStep(scenario, NOT_RUN));
        }
        return result(scenario, NOT_RUN, List.of());
    }

    private FirstScenario read(MainClass main, BuiltModule module) throws IOException {
        FirstScenario scenario = new FirstScenario(main, module);
        scenario.search().takeWarnings().forEach(output()::wrappedRemark);
        return scenario;
    }

    private void explainCompilation(FirstScenario scenario, BuiltModule module) {
        ScenarioFile.extraJars(module).forEach(jar -> output().line("add " + jar + " to your classpath"));
        output().line("compile " + scenario.file().path() + " against your classpath and");
        output().verbatim("  " + ScenarioFile.join(Launch.classPath()));
        output().line("then add its classes to --classpath, and run this command again");
    }

    private int runCompiled(FirstScenario scenario, BuiltModule module) throws IOException {
        Path out = compiled.resolve("target/heddle");
        Report report = run(scenario, new Compiled(classPath, module.jdkOptions(), out));
        if (report.exit() != ExitCode.OK) {
            return result(scenario, report, List.of());
        }
        if (Launch.isInBuild()) {
            // The build names its own task for the search.
            output().detail(nextStep(scenario, report));
            return result(scenario, report, List.of());
        }
        List<String> arguments = new ArrayList<>(List.of("fuzz", scenario.file().className()));
        arguments.addAll(ClassPathOption.of(classPath).shortArguments(out));
        return suggestSearch(scenario, report, Launch.commandLine(module.jdkOptions(), arguments));
    }

    private int suggestSearch(FirstScenario scenario, Report report, String search) {
        if (report.exit() == ExitCode.OK) {
            output().detail(nextStep(scenario, report) + ", then search for failures with");
            output().verbatim(search);
        }
        return result(scenario, report, List.of(search));
    }

    private Report run(FirstScenario scenario, Compiled classes) throws IOException {
        // The child reports its own progress.
        status().clear();
        return new FirstRun(scenario, classes, output()).run();
    }

    private String nextStep(FirstScenario scenario, Report report) {
        Path file = scenario.requestFile();
        if (report.requests().rows().isEmpty() && !scenario.hasRequests()) {
            return "write your requests into " + file + " and uncomment .requests(...) in " + scenario.file().path();
        }
        if (report.requests().rows().isEmpty() && !noRun) {
            return "write your requests into " + file;
        }
        if (report.requests().areOnlyReads()) {
            return "fill in the requests that change something in " + file;
        }
        if (!report.requests().haveAllSucceeded()) {
            return "edit or remove the failed requests in " + file + " (this command checks them again)";
        }
        return "edit " + file + " if needed";
    }

    private int result(FirstScenario scenario, Report report, List<String> commands) {
        output().result(JsonParts.result("initialized", report.exit(), null)
                .put("files", List.of(scenario.file().path(), scenario.requestFile()))
                .put("requests", report.requests().json()).put("commands", commands));
        return report.exit();
    }

    private void write(FirstScenario scenario) {
        Path file = scenario.file().path();
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            output().detail("kept " + file + ", which already exists");
        } else {
            scenario.findings().forEach(finding -> output().detail("found " + finding));
            create(file, scenario.text());
            output().detail("wrote " + file);
        }
        Path requests = scenario.requestFile();
        if (!(scenario.requests() instanceof NewFile written)) {
            output().detail("found the requests in " + requests);
        } else if (Files.exists(requests, LinkOption.NOFOLLOW_LINKS)) {
            output().detail("kept " + requests + ", which already exists");
        } else {
            create(requests, written.draft().text());
            output().detail(
                    "wrote " + requests + " from " + written.draft().origin() + ": " + written.draft().summary());
        }
    }

    private void create(Path file, String text) {
        // The user may name a module outside of the working directory.
        Path root = compiled == null ? Path.of("") : compiled;
        if (!new ProjectDirectory(root).contains(file)) {
            throw new UsageException("cannot write to " + file + ": a link leads out of the project; remove that link");
        }
        try {
            Files.createDirectories(file.getParent());
            WholeFile.write(file, text);
        } catch (IOException e) {
            throw new UsageException("cannot write to " + file + ": " + FileErrors.to(file, e), e);
        }
    }
}
