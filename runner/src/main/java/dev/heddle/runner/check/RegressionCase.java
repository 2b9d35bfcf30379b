package dev.heddle.runner.check;

import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.schedule.ScheduleFile;
import java.nio.file.Path;

/**
 * Replays a regression schedule.
 *
 * @param name the path within the regression schedule directory
 */
record RegressionCase(String name, Path file, ScenarioName scenario, LoadedScenario loaded, CallingTest test)
        implements Runnable {
    @Override
    public void run() {
        Schedule schedule = ScheduleFile.read(file.toString()).schedule();
        Header header = schedule.header();
        if (!scenario.isNamedBy(header.target())) {
            throw new UsageException(file + " belongs to " + header.target() + ", but this test checks " + scenario.id()
                    + "; specify a schedule for this scenario, or correct the schedule's target");
        }
        try (TestLog log = new TestLog(test.method(), "loading the scenario")) {
            test.announce(name + ": ", loaded.judge(source -> {
                ResolvedTarget target = CheckSettings.open(source, header);
                log.begins("replaying " + name);
                return new ScheduleJudge(file, schedule, target, test.replay(file)).judge(log);
            }));
        }
    }
}
