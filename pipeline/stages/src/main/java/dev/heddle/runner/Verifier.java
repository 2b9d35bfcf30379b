package dev.heddle.runner;

import dev.heddle.harness.schedule.Schedule;
import java.nio.file.Path;

/** Replays a saved schedule in an environment that shares no state with the run. */
public interface Verifier {
    /** Replays a schedule strictly. */
    Verification verify(Path file, Schedule schedule);

    /** Returns the command that replays a saved schedule, as a user would type it. */
    String command(Path file);
}
