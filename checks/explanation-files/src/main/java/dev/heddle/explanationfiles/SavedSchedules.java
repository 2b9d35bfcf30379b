package dev.heddle.explanationfiles;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleException;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.runner.Replay;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.ScenarioSource;
import dev.heddle.runner.embedded.Extensions;
import dev.heddle.runner.suite.TestClassPath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** The schedules in a module's {@code schedules} directory. Successive replays reuse one class loader. */
public final class SavedSchedules implements AutoCloseable {
    private final List<Path> classPath;
    private final Queue<TargetClassPath> spare = new ConcurrentLinkedQueue<>();

    public SavedSchedules(Class<?> test) {
        classPath = TestClassPath.of(test);
    }

    public ResolvedTarget open(Header header) {
        return ResolvedTarget.open(new ScenarioSource(header.target(), classPath, Extensions.ALL, spare), header, "");
    }

    /**
     * Asserts that a schedule produces a violation, and that its {@link ExplanationFile} is up to date and contains the
     * given facts.
     */
    public void tells(String name, String... facts) throws IOException, ScheduleException {
        Path file = Path.of("schedules", name + ".schedule");
        Schedule schedule = ScheduleFormat.read(file, Faults.VOCABULARY);
        try (ResolvedTarget target = open(schedule.header())) {
            Replay.Result result = Replay.strict(schedule).run(target.target(), target.invariants());
            if (!(result.outcome() instanceof Outcome.Violated)) {
                throw new AssertionError(file + " has no violation: " + result.outcome());
            }
            List<String> explanation = result.explanation(target).lines();
            ExplanationFile.check(file, explanation);
            for (String fact : facts) {
                if (!explanation.toString().contains(fact)) {
                    throw new AssertionError(fact + " is missing from " + explanation);
                }
            }
        }
    }

    @Override
    public void close() {
        spare.forEach(TargetClassPath::close);
    }
}
