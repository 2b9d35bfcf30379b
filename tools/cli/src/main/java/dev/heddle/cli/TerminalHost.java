package dev.heddle.cli;

import dev.heddle.cli.option.ClassPathOption;
import dev.heddle.harness.schedule.Header;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.RunContext;
import dev.heddle.runner.request.RunRequest;
import dev.heddle.runner.request.RunTask;
import dev.heddle.runner.result.RunResult;
import dev.heddle.runner.run.RequestRunner;
import dev.heddle.runner.run.RunHost;
import dev.heddle.runner.run.RunObserver;
import dev.heddle.runner.run.TestsRunner;
import dev.heddle.runner.suite.ExistingTests;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A JVM of Heddle's own as the host of a run, whether a person or a build tool has started it. */
record TerminalHost(Environment environment, RunRequest request, ClassPathOption classPath,
        TerminalListener listener) implements RunHost {

    RunResult run(RunObserver observer) {
        RunResult result = new RequestRunner(this, observer).run(request);
        environment.status().clear();
        return result;
    }

    @Override
    public RunContext context() {
        return environment.context(listener, this::replayArguments);
    }

    private List<String> replayArguments(Path schedule) {
        boolean ofTest = request.task() instanceof RunTask.Tests;
        List<String> arguments = new ArrayList<>(ofTest ? List.of("test", "--schedule") : List.of("replay"));
        arguments.add(schedule.toString());
        // A long classpath goes to a file, which must not end up among the user's regression schedules.
        boolean inRunDirectory = !ofTest && schedule.startsWith(request.out());
        arguments.addAll(classPath.shortArguments(inRunDirectory ? schedule.resolveSibling("") : request.out()));
        return arguments;
    }

    @Override
    public TestsRunner existingTests() {
        return new ExistingTests(Optional.empty());
    }

    @Override
    public boolean mayBundle(String target) {
        return environment.catalog().names().contains(target);
    }

    @Override
    public <T> T withTarget(String name, Header header, Function<ResolvedTarget, T> work) {
        try (ResolvedTarget target = environment.open(name, header, classPath)) {
            return work.apply(target);
        }
    }
}
