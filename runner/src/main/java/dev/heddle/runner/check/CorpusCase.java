package dev.heddle.runner.check;

import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.runner.schedule.ScheduleFile;
import java.nio.file.Path;

/**
 * Replays a schedule of the corpus.
 *
 * @param name the path in the corpus
 */
record CorpusCase(String name, Path file, ScenarioName scenario, LoadedScenario loaded, Verdict verdict)
        implements Runnable {

    @Override
    public void run() {
        Schedule schedule = ScheduleFile.read(file.toString()).schedule();
        Header header = schedule.header();
        if (!scenario.isNamedBy(header.target())) {
            throw new StaleScheduleException(file + " belongs to " + header.target() + ", this test checks "
                    + scenario.id());
        }
        verdict.announce(name + ": ", loaded.judge(source ->
                new ScheduleJudge(file, schedule, Check.open(source, header), verdict.replay(file)).judge()));
    }
}
