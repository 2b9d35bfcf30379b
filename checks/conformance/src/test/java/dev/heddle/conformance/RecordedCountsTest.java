package dev.heddle.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that the recorded counts match the current programs. They define the outcomes that Heddle must produce. */
class RecordedCountsTest {
    private static final String FIX =
            "run checks/conformance/run real --record for the program, with and without --pekko";

    @ParameterizedTest
    @EnumSource
    void everyProgramHasCountsOfAllowedOutcomesOnly(ActorLibrary library) {
        RecordedCounts recorded = new RecordedCounts(library);
        List<ProgramMethod> programs = library.programs("");
        assertEquals(programs.stream().map(ProgramMethod::name).toList(), recorded.programNames(), FIX);
        for (ProgramMethod program : programs) {
            assertEquals(List.of(), recorded.of(program).forbiddenBy(program), program.name() + ": " + FIX);
        }
    }
}
