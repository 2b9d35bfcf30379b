package dev.heddle.report.explanation;

import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.Schedule;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * A violation that is to be explained, with the means to replay its schedule.
 *
 * @param passed the candidates that passed while the schedule was minimized, if it was
 */
@NullMarked
public record Narration(
        TargetReplays replays, Schedule schedule, Violation violation, Map<Schedule, Long> passed,
        Narrator.Requester requester) {}
