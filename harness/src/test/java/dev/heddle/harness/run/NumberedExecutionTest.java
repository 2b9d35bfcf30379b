package dev.heddle.harness.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.random.Rng;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NumberedExecutionTest {

    @ParameterizedTest
    @ValueSource(longs = {0, 1, -1, Long.MIN_VALUE, 0x8000_0000_0000_0001L})
    void noTwoGeneratorsOfAnExecutionCoincide(long seed) {
        NumberedExecution execution = new NumberedExecution(seed, 0);
        List<Long> first = Stream.concat(
                Stream.of(execution.rng()), Stream.of(NumberedExecution.Part.values()).map(execution::rng))
                .map(Rng::nextLong).toList();
        assertEquals(first.size(), Set.copyOf(first).size());
    }
}
