package dev.heddle.conformance;

import static dev.heddle.conformance.ActorLibrary.AKKA;
import static dev.heddle.conformance.ActorLibrary.PEKKO;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Checks that Heddle produces every outcome observed on a normal JVM, and no outcome that is impossible there. */
class ConformanceTest {
    private static final HeddleRunner ON_AKKA = new HeddleRunner(AKKA, 0, false);
    private static final HeddleRunner ON_ARTERY = new HeddleRunner(AKKA, 1, true);
    private static final HeddleRunner ON_PEKKO = new HeddleRunner(PEKKO, 0, false);

    @TestFactory
    Stream<DynamicTest> akkaFromMainMethod() {
        return AKKA.programs("").stream().map(program -> test(ON_AKKA, program, false));
    }

    @TestFactory
    Stream<DynamicTest> akkaFromActor() {
        return AKKA.programs("").stream().filter(ProgramMethod::runsInActor)
                .map(program -> test(ON_AKKA, program, true));
    }

    @TestFactory
    Stream<DynamicTest> pekkoPatterns() {
        return PEKKO.programs("patterns.").stream().map(program -> test(ON_PEKKO, program, false));
    }

    /** Artery is the reference for Heddle's own transport, so the same programs must pass on both. */
    @TestFactory
    Stream<DynamicTest> remotePatternsOnArtery() {
        return AKKA.programs("patterns.RemoteActors").stream().map(program -> test(ON_ARTERY, program, false));
    }

    private static DynamicTest test(HeddleRunner runner, ProgramMethod program, boolean inActor) {
        return dynamicTest(program.name(), () -> {
            Judgement judgement = runner.judge(program, inActor);
            assertTrue(judgement.ok(),
                    () -> judgement + "\nrepeat it with\n  checks/conformance/run heddle " + program.name()
                            + (runner == ON_PEKKO ? " --pekko" : runner == ON_ARTERY ? " --artery" : "")
                            + (inActor ? " --in-actor" : "") + "\n");
        });
    }

    @AfterAll
    static void close() {
        ON_AKKA.close();
        ON_ARTERY.close();
        ON_PEKKO.close();
    }
}
