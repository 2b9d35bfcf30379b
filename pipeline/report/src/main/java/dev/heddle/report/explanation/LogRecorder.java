package dev.heddle.report.explanation;

import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.log.LogLine;
import dev.heddle.harness.world.log.LoggedCalls.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A listener that collects an execution's log down to the level DEBUG. */
final class LogRecorder implements StepListener {
    /** The most lines that are kept, so that a log cannot exhaust the memory. */
    static final int MAX_LINES = 300_000;
    /** The number of characters by which a printed line is recognized as that of a call to a logger. */
    private static final int PREFIX_LENGTH = 24;

    final List<Logged> lines = new ArrayList<>();
    /** The time and the acting node of each step, which show whether logging has changed the execution. */
    final List<Footprint> footprints = new ArrayList<>();

    record Logged(int step, Call call) {}

    record Footprint(long nanos, int node, int createdWork) {
        static Footprint of(World world) {
            return new Footprint(world.nowNanos(), world.acted(), world.history().created().size());
        }
    }

    @Override
    public boolean recordsLog() {
        return true;
    }

    @Override
    public void begins(World world) {
        world.log().calls().capture(true);
    }

    @Override
    public void stepped(Action action, World world) {
        List<Call> calls = world.log().calls().take();
        Stream<Call> others = world.log().lines().stream()
                .filter(line -> calls.stream().noneMatch(call -> repeats(line, call))).map(LogRecorder::callOf);
        Stream.concat(calls.stream(), others).limit(MAX_LINES - lines.size())
                .forEach(call -> lines.add(new Logged(footprints.size(), call)));
        footprints.add(Footprint.of(world));
    }

    /** Returns true if a line is what a backend has made of a call. */
    private static boolean repeats(LogLine line, Call call) {
        String message = call.line().text().strip().lines().findFirst().orElse("");
        if (message.isEmpty()) {
            return false;
        }
        String fixedPart = call.template().split("[{%\\n]", 2)[0];
        return line.text().contains(message.substring(0, Math.min(PREFIX_LENGTH, message.length())))
                || (fixedPart.length() > PREFIX_LENGTH / 2 && line.text().contains(fixedPart));
    }

    /** Returns a line that was printed, or that reached the log in another way, as if it were a call. */
    static Call callOf(LogLine line) {
        return new Call(line, "", line.text());
    }

    static String nodeOf(Call call) {
        return Event.nodeOf(call.line().source());
    }
}
