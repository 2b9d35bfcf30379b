package dev.heddle.cli;

import dev.heddle.cli.option.ClassPathOption;
import dev.heddle.cli.report.JsonParts;
import dev.heddle.cli.report.ReplayVerdict;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UncontrolledException;
import dev.heddle.minimizer.engine.TraceFormatter;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.report.json.Json;
import dev.heddle.report.text.TextLayout;
import dev.heddle.runner.Replay;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.check.CaseResult;
import dev.heddle.runner.check.ScheduleJudge;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.schedule.ScheduleFile;
import dev.heddle.runner.settings.SearchSettings;
import dev.heddle.runner.settings.Setting;
import dev.heddle.runner.settings.Settings;
import dev.heddle.runner.verdict.TestStatus;
import dev.heddle.runner.verify.SecondHashes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heddle replay}: replays saved schedules. */
@Command(name = "replay", description = "Replay saved schedules, and check that the same violation occurs.")
final class ReplayCommand extends Subcommand {
    @Parameters(paramLabel = "SCHEDULE", arity = "1..*", description = "The files to replay.")
    private List<String> files = new ArrayList<>();

    @Mixin
    private ClassPathOption classPath;

    @Option(names = "--lenient", description = "Skip events that cannot be replayed.")
    private boolean lenient;

    @Option(
            names = "--times",
            paramLabel = "N",
            description = "Replay N times in one JVM; the results must match (default: 1).")
    private int times = 1;

    @Option(names = "--trace", paramLabel = "FILE", description = "Write an explanation and all steps to a file.")
    private String trace;

    @Option(names = {"--no-explanation", "--no-story"},
            description = "Skip the explanation, which requires extra replays.")
    private boolean noExplanation;

    @Option(names = "--verifying", hidden = true, description = "Report a replay that exceeds a limit as an error.")
    private boolean verifying;

    @Option(names = "--as-test", hidden = true, description = "Report each schedule as a test case.")
    private boolean asTest;

    ReplayCommand() {
        super(Settings.about(Setting.Topic.CHECKS), Settings.BUGS);
    }

    @Override
    public Integer call() {
        if (asTest) {
            return replayAsTests();
        }
        if (times < 1) {
            throw new UsageException("--times must be at least 1, was " + times);
        }
        if (trace != null) {
            TextFile.check("--trace", trace, files.get(0));
        }
        if (trace != null && files.size() > 1) {
            throw new UsageException("--trace takes one schedule, but got " + files.size());
        }
        List<ReplayVerdict> verdicts = new ArrayList<>();
        for (String file : files) {
            ReplayVerdict verdict = replayOrError(file);
            verdicts.add(verdict);
            if (verdict.result() == null) {
                output().remark(verdict.message());
            } else {
                verdict.lines().stream().skip(1).forEach(output()::detail);
            }
        }
        ReplayVerdict deciding = verdicts.stream().min(Comparator.comparingInt(v -> ExitCode.rank(v.exit()))).get();
        output().result(JsonParts.result(deciding.exit(), deciding.message())
                .put("explanation", deciding.explanation().lines())
                .put("notCovered", deciding.result() == null ? List.of() : deciding.result().caveats().notCovered())
                .put("schedules", verdicts.stream().map(ReplayVerdict::json).toList()));
        return deciding.exit();
    }

    /** Reports a {@code case} for each schedule, or a {@code message} if it cannot be evaluated. */
    private int replayAsTests() {
        List<Json> results = new ArrayList<>();
        int exit = ExitCode.OK;
        for (String file : files) {
            Json json = new Json().put("schedule", file);
            try {
                CaseResult result = testCase(file);
                output().line(file + ": " + (result.message().isEmpty() ? "passed" : result.message()));
                TextLayout.wrapResult(result.details()).forEach(output()::verbatim);
                exit = result.status() == TestStatus.FAILED ? ExitCode.VIOLATION : exit;
                results.add(json.put("case", result));
            } catch (UsageException | HookError | UncontrolledException e) {
                String message = e instanceof UsageException usage ? usage.about(file).getMessage()
                        : file + ": " + e.getMessage();
                output().line(message);
                exit = Math.max(exit, ExitCode.USAGE);
                results.add(json.put("message", message));
            }
        }
        output().result(JsonParts.result(ExitCode.OK, null).put("schedules", results));
        // A reader of the JSON evaluates the cases itself.
        return output().json() ? ExitCode.OK : exit;
    }

    private CaseResult testCase(String name) {
        Path file = Path.of(name);
        Schedule schedule = readSchedule(name).schedule();
        TerminalListener listener = new TerminalListener(output(), status(), false);
        String command = environment().context(classPath, listener).verifier().command(file);
        try (ResolvedTarget resolved = environment().open(schedule.header(), classPath)) {
            status().begins("replaying " + file.getFileName());
            return new ScheduleJudge(file, schedule, resolved, command).judge(listener);
        }
    }

    private ReplayVerdict replayOrError(String file) {
        try {
            return replay(file);
        } catch (UsageException | HookError e) {
            return ReplayVerdict.failed(file, ExitCode.USAGE, e.getMessage());
        } catch (UncontrolledException e) {
            return announce(ReplayVerdict.rejected(file, e.behavior()));
        } catch (Throwable e) {
            // An error in one schedule, such as running out of memory, does not stop the others.
            return ReplayVerdict.failed(file, ExitCode.INTERNAL, new ErrorReporter(output()).internal(e));
        }
    }

    private ReplayVerdict replay(String file) throws IOException {
        ScheduleFile read = readSchedule(file);
        ScheduleFile source = settings().has(Settings.BUGS)
                ? read.withHeader(read.schedule().header().withBugs(new SearchSettings(settings()).bugs()))
                : read;
        Header header = source.schedule().header();
        try (ResolvedTarget resolved = environment().open(header, classPath)) {
            status().begins("replaying " + Path.of(file).getFileName());
            boolean compared = !lenient && !settings().has(Settings.BUGS)
                    && Files.exists(SecondHashes.beside(Path.of(file)));
            Replay replay = new Replay(source.schedule(), lenient, times, trace != null || compared);
            Replay.Result result = source.followed(
                    () -> replay.run(resolved.target(), resolved.invariants(), this::writeTrace));
            if (verifying && result.outcome() instanceof Outcome.Unsupported end && end.uncontrolled().exceedsLimit()) {
                // The limit depends on the machine, so reaching it does not disprove the violation.
                return ReplayVerdict.failed(file, ExitCode.INTERNAL, end.uncontrolled().what());
            }
            String difference = compared && result.record() != null
                    ? SecondHashes.difference(Path.of(file), source.schedule(), result.record())
                    : null;
            ReplayVerdict verdict = announce(difference == null ? ReplayVerdict.of(source, result)
                    : ReplayVerdict.of(source, result, ExitCode.DIVERGED, difference));
            Explanation explanation = noExplanation ? Explanation.NONE : result.explanation(resolved);
            output().layout().addLocations(explanation, resolved::sourcePath);
            if (trace != null && result.record() != null) {
                writeTrace(TraceFormatter.text(header, explanation.lines(), result.record()));
            }
            return difference == null ? verdict.with(explanation) : verdict;
        } catch (UsageException e) {
            throw e.about(file);
        }
    }

    /** Prints the first line of a verdict, which does not wait for the explanation. Returns the verdict. */
    private ReplayVerdict announce(ReplayVerdict verdict) {
        output().layout().addPath(Path.of(verdict.file()));
        output().line(verdict.lines().get(0));
        return verdict;
    }

    private void writeTrace(String text) {
        if (trace != null) {
            TextFile.write(environment(), "--trace", trace, text);
        }
    }
}
