package dev.heddle.cli;

import dev.heddle.extensions.init.FirstScenario;
import dev.heddle.extensions.init.RequestOutcomes;
import dev.heddle.harness.support.file.WholeFile;
import dev.heddle.report.json.JsonMapper;
import dev.heddle.requests.RequestSearch.NewFile;
import dev.heddle.requests.draft.RequestDraft;
import dev.heddle.requests.draft.RequestDraft.SeenReply;
import dev.heddle.requests.httpfile.HttpFile;
import dev.heddle.runner.fork.ForkedJvm;
import dev.heddle.runner.obligation.ObligationType;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.process.FreshJvm;
import dev.heddle.runner.process.Launch;
import dev.heddle.runner.request.RunRequest;
import dev.heddle.runner.request.RunTask;
import dev.heddle.runner.result.RunResult;
import dev.heddle.runner.settings.SettingValues;
import dev.heddle.runner.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The run with which {@code init} shows that a service starts, and how it replies to its requests. */
final class FirstRun {
    /** The settings of a run that only shows whether the service starts. */
    private static final SettingValues ONLY_START = SettingValues.NONE.with(Settings.EXECUTIONS, 1)
            .with(Settings.ROUNDS, 1).with(Settings.JOBS, 1).with(Settings.FAULTS, "none")
            .with(Settings.NO_MINIMIZE, true).with(Settings.PROPERTIES, "no-uncaught-exception");
    /** A corrected login lets the next run show the replies from which other captures are corrected. */
    private static final int MAX_CORRECTIONS = 4;

    private final FirstScenario scenario;
    private final Compiled compiled;
    private final Output output;
    /** The errors that the child JVMs have reported, on which the hints depend. */
    private final StringBuilder errors = new StringBuilder();

    /**
     * A compiled scenario.
     *
     * @param flags the options that its JVM needs
     * @param out the directory for the run's files
     */
    record Compiled(List<Path> classPath, List<String> flags, Path out) {}

    /** The exit code of a first run, and the outcomes of its requests. */
    record Report(int exit, RequestOutcomes requests) {}

    FirstRun(FirstScenario scenario, Compiled compiled, Output output) {
        this.scenario = scenario;
        this.compiled = compiled;
        this.output = output;
    }

    Report run() throws IOException {
        Report report = send();
        if (scenario.requests() instanceof NewFile written && isUnedited(written.draft())) {
            report = improve(written.draft(), report);
        }
        if (report.exit == ExitCode.OK && !report.requests.hasAnyReply()) {
            report = new Report(start(), report.requests);
        }
        report = new Report(report.exit, located(report.requests));
        report.requests.table(scenario.requestFile()).forEach(output::verbatim);
        // A service that connects on demand starts, and only its requests fail.
        String causes = report.exit == ExitCode.OK ? report.requests.exceptions() : errors.toString();
        if (scenario.needsSqlite(causes)) {
            output.line("SQLite is unsupported, because Heddle blocks its native library");
            output.line("point the service to PostgreSQL or H2 with .property(NAME, VALUE) or .env(NAME, VALUE) in "
                    + scenario.file().path() + ", and add .uses(Postgres.at(URL)) for PostgreSQL");
            return new Report(ExitCode.UNSUPPORTED, report.requests);
        }
        if (report.exit == ExitCode.OK && report.requests.haveAllFailed()) {
            output.line("the service starts, but " + report.requests.summary() + ", so a search would check nothing");
            output.line(report.requests.remedy() + "; the requests are in " + scenario.requestFile()
                    + ", and this command checks them again");
            return new Report(ExitCode.INCONCLUSIVE, report.requests);
        }
        advise(report);
        return report;
    }

    private RequestOutcomes located(RequestOutcomes outcomes) {
        try {
            return outcomes.locatedIn(HttpFile.load(scenario.requestFile().toString(),
                    ClassLoader.getPlatformClassLoader(), Optional.empty()));
        } catch (IllegalArgumentException _) {
            // The run has read the scenario's own file, so the scenario must name another one.
            return outcomes;
        }
    }

    private boolean isUnedited(RequestDraft draft) throws IOException {
        return Files.exists(scenario.requestFile()) && Files.readString(scenario.requestFile()).equals(draft.text());
    }

    /** Rewrites the request file for as long as the replies show how to improve it. */
    private Report improve(RequestDraft first, Report firstReport) throws IOException {
        RequestDraft draft = first;
        Report report = firstReport;
        for (int i = 0; i <= MAX_CORRECTIONS && report.requests.hasAnyReply(); i++) {
            RequestDraft better = scenario.search().asksForDocument(draft)
                    ? scenario.search().fromServedDocument(
                            report.requests.successes().values().stream().map(SeenReply::body).toList())
                    : scenario.search().corrected(draft, report.requests.replies(), report.requests.successes());
            scenario.search().takeWarnings().forEach(output::wrappedRemark);
            if (better.text().equals(draft.text())) {
                return report;
            }
            WholeFile.write(scenario.requestFile(), better.text());
            output.detail(better.origin().equals(draft.origin())
                    ? "corrected the captures in " + scenario.requestFile() + " from the replies"
                    : "wrote " + scenario.requestFile() + " from " + better.origin());
            if (better.active().isEmpty()) {
                return new Report(ExitCode.OK, RequestOutcomes.NONE);
            }
            draft = better;
            report = send();
        }
        return report;
    }

    /** Sends the scenario's requests, if it has any, in a JVM with the application's options. */
    private Report send() throws IOException {
        Path file = Files.createTempFile("heddle-replies-", ".json");
        try {
            List<String> command = List.of(SendCommand.NAME, scenario.file().className(), file.toString());
            int exit = jvm().runCommand(ForkedJvm.withClassPath(command, compiled.classPath), this::relay);
            if (exit != ExitCode.OK) {
                return new Report(exit, RequestOutcomes.NONE);
            }
            return new Report(exit,
                    JsonMapper.DEFAULT.convert(JsonMapper.parse(Files.readString(file)), RequestOutcomes.class));
        } finally {
            Files.delete(file);
        }
    }

    /** Runs one execution of a search, which explains why a service does not start. */
    private int start() throws IOException {
        RunTask task = new RunTask.Fuzz(scenario.file().className(), RunTask.Regressions.SKIP);
        RunResult result = jvm().run(new RunRequest(task, compiled.classPath, ONLY_START, compiled.out), output::note);
        if (result.verdict().exit() == ExitCode.OK || hasOnlyCheckedTooLittle(result)) {
            return ExitCode.OK;
        }
        errors.append(result.verdict().reason()).append('\n');
        output.wrappedRemark(result.verdict().reason());
        result.cases().forEach(one -> one.body().forEach(this::relay));
        return result.verdict().exit();
    }

    private void relay(String line) {
        errors.append(line).append('\n');
        output.note(line);
    }

    private static boolean hasOnlyCheckedTooLittle(RunResult result) {
        return result.verdict().exit() == ExitCode.INCONCLUSIVE && result.search()
                .filter(search -> search.failures().isEmpty())
                .filter(search -> search.evidence().unmet().stream()
                        .noneMatch(one -> one.type() == ObligationType.STARTED))
                .isPresent();
    }

    private ForkedJvm jvm() {
        List<String> options = new ArrayList<>(FreshJvm.inheritedFlags());
        options.addAll(compiled.flags);
        return new ForkedJvm(ForkedJvm.Host.in(Path.of("")), Launch.classPath(), options);
    }

    private void advise(Report report) throws IOException {
        if (report.exit != ExitCode.OK) {
            output.line("the first run of " + scenario.file().path() + " did not pass; before you run it again:");
            scenario.startupHints().lines(errors.toString()).forEach(hint -> output.line("  " + hint));
        } else if (report.requests.rows().isEmpty()) {
            output.line("the service starts, but the scenario sends nothing yet");
        } else {
            output.line("the service starts; " + report.requests.summary());
        }
    }
}
