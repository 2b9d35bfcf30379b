package dev.heddle.examples.stories;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.fault.Faults;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.harness.strategy.Outcome;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.runner.Replay;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.ScenarioSource;
import dev.heddle.runner.check.TestClassPath;
import dev.heddle.storyfiles.StoryFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The stories of bugs that others have reported. Each story must name the cause that the report gives. */
@Tag("story")
class StoriesTest {
    private static final List<Path> CLASS_PATH = TestClassPath.of(StoriesTest.class);
    /** The class loader that the tests pass on to each other. */
    private static final Queue<TargetClassPath> SPARE = new ConcurrentLinkedQueue<>();

    @Test
    void namesThePoisonPillAndTheDeadLetter() throws Exception {
        tells("PassivatedCustomer", "PoisonPill", "dead letter");
    }

    @Test
    void namesTheClosedConnectionAndItsSetting() throws Exception {
        tells("KeepAliveRace", "backend closes", "akka.http.server.idle-timeout");
    }

    @Test
    void namesTheRefusedOffer() throws Exception {
        tells("QueueOffers", "Too many concurrent offers");
    }

    @Test
    void namesTheWritesAndTheCommit() throws Exception {
        tells("EarlyCommit", "Broker.append", "committed from 0");
    }

    private static void tells(String name, String... facts) throws Exception {
        Path file = Path.of("schedules", name + ".schedule");
        Schedule schedule = ScheduleFormat.read(file, Faults.VOCABULARY);
        ScenarioSource source = new ScenarioSource(schedule.header().target(), CLASS_PATH, SPARE);
        try (ResolvedTarget target = ResolvedTarget.open(source, schedule.header(), "")) {
            Replay.Result result = new Replay(schedule, false, 1, false).run(target.target(), target.invariants());
            assertInstanceOf(Outcome.Violated.class, result.outcome());
            List<String> story = result.story(target).lines();
            StoryFile.check(file, story);
            for (String fact : facts) {
                assertTrue(story.toString().contains(fact), fact + " is missing in " + story);
            }
        }
    }
}
