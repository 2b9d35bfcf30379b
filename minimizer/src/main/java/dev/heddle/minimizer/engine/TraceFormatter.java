package dev.heddle.minimizer.engine;

import dev.heddle.harness.run.trace.ExecutionRecord;
import dev.heddle.harness.run.trace.TraceWriter;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleFormat;
import java.util.List;

/** A formatter that renders an execution as a trace file. */
public final class TraceFormatter {
    private TraceFormatter() {}

    /** Returns the header, the given lines as comments, and then every step. */
    public static String text(Header header, List<String> words, ExecutionRecord execution) {
        StringBuilder text = new StringBuilder(
                ScheduleFormat.write(new Schedule(header, List.of()), words.stream().map(String::strip).toList()));
        TraceWriter writer = new TraceWriter(line -> text.append(line).append('\n'));
        execution.steps().forEach(writer::write);
        return text.toString();
    }
}
