package dev.heddle.runner.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.api.Scenario;
import dev.heddle.harness.inject.phase.End;
import dev.heddle.harness.run.trace.ExecutionRecord;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.runner.Verification;
import dev.heddle.runner.suite.TestClassPath;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verify.SecondHashes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FreshLoaderVerifierTest {
    private final FreshLoaderVerifier verifier = new FreshLoaderVerifier(TestClassPath.of(getClass()), Path::toString);

    /** Scenarios that violate the property with their name at once. */
    static final class Failing {
        private Failing() {}

        static Scenario first() {
            return Scenario.processes(1, () -> Thread.sleep(60_000)).never("first", states -> true);
        }

        static Scenario second() {
            return Scenario.processes(1, () -> Thread.sleep(60_000)).never("second", states -> true);
        }
    }

    private static Schedule schedule(String scenario) {
        Header header = Header.of(Failing.class.getName() + "#" + scenario, 1, 1).withTiming(Timing.SIMULATED)
                .withViolation(scenario);
        return new Schedule(header, List.of(new At(TimeUnit.SECONDS.toNanos(1), new End())));
    }

    private Verification verify(String scenario) {
        return verifier.verify(Path.of("unused"), schedule(scenario));
    }

    @Test
    void aReplayMustMatchTheHashesAsInAFreshJvm(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("found.schedule");
        Schedule schedule = schedule("first");
        ExecutionRecord withoutSteps = new ExecutionRecord(List.of("n1"), List.of(), List.of());
        Files.writeString(SecondHashes.beside(file), SecondHashes.of(schedule, withoutSteps));

        assertEquals(Status.DIVERGED, verifier.verify(file, schedule).status());
    }

    @Test
    void aConfirmedReplayLeavesNothingForTheNext() {
        assertEquals(Verification.CONFIRMED, verify("first"));
        assertEquals(Verification.CONFIRMED, verify("second"));
    }
}
