package dev.heddle.runner.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class PipelineTest {
    private final List<String> log = new ArrayList<>();

    private record Fake(Path schedule, boolean repeats, List<String> log) implements Counterexample {
        @Override
        public boolean screen() {
            log.add("screen " + schedule);
            return repeats;
        }

        @Override
        public void minimize() {
            throw new IllegalStateException();
        }

        @Override
        public void explain() {
            log.add("explain " + schedule);
        }

        @Override
        public void save() {
            log.add("save " + schedule);
        }
    }

    private void run(BooleanSupplier stopped) {
        List<Fake> failures = List.of(new Fake(Path.of("a"), true, log), new Fake(Path.of("b"), false, log));
        failures.forEach(new Pipeline(stopped, log::add)::run);
    }

    @Test
    void aRepeatableFailurePassesAllStagesDespiteAnError() {
        run(() -> false);
        assertEquals(List.of("screen a", "a could not be minimized: java.lang.IllegalStateException", "explain a",
                "save a", "screen b"), log);
    }

    @Test
    void aStoppedRunCompletesOnlyItsCurrentFailure() {
        run(() -> !log.isEmpty());
        assertEquals(List.of("explain a", "save a"), log.subList(2, log.size()));
    }
}
