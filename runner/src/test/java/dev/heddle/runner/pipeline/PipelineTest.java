package dev.heddle.runner.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PipelineTest {
    private final List<String> log = new ArrayList<>();

    private record Fake(Path schedule, boolean repeats, List<String> log) implements Counterexample {
        @Override
        public boolean verify() {
            log.add("verify " + schedule);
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

    private void run(boolean stopped) {
        List<Fake> failures = List.of(new Fake(Path.of("a"), true, log), new Fake(Path.of("b"), false, log));
        new Pipeline(() -> stopped, log::add).run(failures, failure -> log.add("report " + failure.schedule));
    }

    @Test
    void aRepeatableFailurePassesAllStagesDespiteAnError() {
        run(false);

        assertEquals(List.of("verify a", "verify b", "report a", "report b",
                "a could not be minimized: java.lang.IllegalStateException", "explain a", "save a"), log);
    }

    @Test
    void aStoppedRunStillReportsItsFailures() {
        run(true);

        assertEquals(List.of("verify a", "verify b", "report a", "report b"), log);
    }
}
