package dev.heddle.harness.search.strategy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NumberedExecutionTest {

    @ParameterizedTest
    @ValueSource(longs = {0, 1, -1, Long.MIN_VALUE, 0x8000_0000_0000_0001L})
    void noTwoGeneratorsOfAnExecutionCoincide(long seed) {
        NumberedExecution execution = new NumberedExecution(seed, 0);
        List<Profile> profiles = List.of(Profile.draw(0, execution.rng()), execution.profile(0), execution.profile(1));
        assertEquals(profiles.size(), profiles.stream().map(Profile::packetRate).distinct().count());
    }

    @Test
    void executionsGrowFromSmallToLarge() {
        assertEquals(List.of(16, 32, 64, 2048, 2048), LongStream.of(0, 1, 2, 64, Long.MAX_VALUE)
                .mapToObj(number -> new NumberedExecution(1, number).profile(0).size()).toList());
    }
}
