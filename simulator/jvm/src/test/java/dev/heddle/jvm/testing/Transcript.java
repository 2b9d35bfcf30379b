package dev.heddle.jvm.testing;

import dev.heddle.harness.invariant.Deadlock;
import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.log.LogLine;
import dev.heddle.harness.world.log.Note;
import java.util.ArrayList;
import java.util.List;

/** The lines that tell what has happened in one execution. */
final class Transcript implements StepListener {
    static final String NOTE = "NOTE";

    final List<String> lines = new ArrayList<>();
    private final boolean withSteps;
    private final boolean withNotes;
    private Failure failure;
    private Deadlock deadlock;

    Transcript(boolean withSteps, boolean withNotes) {
        this.withSteps = withSteps;
        this.withNotes = withNotes;
    }

    @Override
    public void begins(World world) {
        world.log().notes().begin(withNotes, "");
    }

    @Override
    public void stepped(Action action, World world) {
        for (Note note : world.log().notes().take()) {
            if (note.kind() == Note.Kind.COMPLETION) {
                lines.removeIf(line -> line.endsWith(note.about()));
            } else if (!note.clause().isEmpty()) {
                lines.add(note.kind() + " " + note.clause() + " at " + note.location() + " " + note.about());
            }
        }
        if (withSteps) {
            lines.add(world.nowNanos() - World.EPOCH_NANOS + " " + action.toEvent().line());
        }
        if (world.cluster().deadlock() != null && world.cluster().deadlock() != deadlock) {
            deadlock = world.cluster().deadlock();
            lines.add("deadlock: " + deadlock.description());
        }
        if (world.cluster().race() != null) {
            lines.add(world.cluster().race().description());
        }
        for (LogLine line : world.log().lines()) {
            lines.add(line.level().equals(NOTE) ? line.text() : line.source() + " " + line.level() + " " + line.text());
        }
        if (world.cluster().failure() != null && world.cluster().failure() != failure) {
            failure = world.cluster().failure();
            lines.add("uncaught in " + failure.actor() + ": " + failure.cause());
        }
    }

    @Override
    public boolean recordsLog() {
        return true;
    }
}
