package dev.heddle.cases.verdict;

import static dev.heddle.api.Fault.CRASH;
import static dev.heddle.api.Fault.SCALE_OUT;
import static dev.heddle.api.Property.acknowledgedCommandsSurvive;
import static dev.heddle.api.Property.repliesAgain;
import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActorWithTimers;
import dev.heddle.api.ReadBack;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.api.experimental.Disk;
import java.time.Duration;
import java.util.List;

/**
 * A notebook that acknowledges each note, and shows it a second later. With its bug, it syncs its disk only then, so a
 * crash loses acknowledged notes.
 */
final class Notebook {
    static final String LATE_SYNC = "late-sync";

    record Write(int note) {}

    record Contains(int note) {}

    private static final class Keeper extends AbstractActorWithTimers {
        private final Disk disk;
        private final boolean syncsLate;
        private List<Object> visible = List.of();

        Keeper(Disk disk, boolean syncsLate) {
            this.disk = disk;
            this.syncsLate = syncsLate;
            flushLater();
        }

        private void flushLater() {
            getTimers().startSingleTimer("flush", "flush", Duration.ofSeconds(1));
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(Write.class, this::write)
                    .match(Contains.class, query -> getSender().tell(visible.contains(query.note()), getSelf()))
                    .matchEquals("flush", flush -> {
                        disk.sync();
                        visible = List.copyOf(disk.records());
                    })
                    .build();
        }

        private void write(Write write) {
            disk.write(write.note());
            if (!syncsLate) {
                disk.sync();
            }
            getSender().tell("done", getSelf());
            flushLater();
        }
    }

    Scenario notebooks(Setup setup) {
        boolean syncsLate = setup.bug(LATE_SYNC, "a note is acknowledged before it is synced");
        return Scenario.of(Scenario.nodes(2, i -> node("n" + i, n -> new Keeper(n.disk(), syncsLate))))
                .clientsSend(rng -> new Write(rng.number()))
                .maxCommands(6)
                .check(repliesAgain(Duration.ofSeconds(30), rng -> new Contains(0)))
                .check(acknowledgedCommandsSurvive(Duration.ofSeconds(30),
                        (command, answer, client) -> new ReadBack(new Contains(((Write) command).note()),
                                Boolean.TRUE::equals)))
                .tolerates(CRASH, SCALE_OUT);
    }
}
