package dev.heddle.harness.inject.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.toy.Bench;
import dev.heddle.harness.world.delivery.Response;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import org.junit.jupiter.api.Test;

class CommandMoveTest {
    private static final int NODES = 4;
    private static final int EXECUTIONS = 50;
    private static final int COMMANDS = 40;
    /** A workload whose clients return to the node that answered yes. */
    private static final Workload ASKING = new Workload() {
        @Override
        public Draw next(int count, Rng rng) {
            return new Draw("ask");
        }

        @Override
        public boolean serves(String answer) {
            return answer.equals("yes");
        }
    };

    private final Bench bench = Bench.up(NODES, NetworkKind.FIFO);

    /** Returns the fraction of commands sent to n3 over many executions. */
    private double shareOfN3(Workload workload) {
        int toN3 = 0;
        for (int execution = 0; execution < EXECUTIONS; execution++) {
            Rng rng = Rng.ofExecution(7, execution);
            CommandMove move = new CommandMove(workload, 1).allow(COMMANDS);
            for (int i = 0; i < COMMANDS; i++) {
                int place = rng.nextInt(move.count(bench.world));
                toN3 += ((Command) move.at(bench.world, place, rng)).node().equals("n3") ? 1 : 0;
            }
        }
        return toN3 / (double) (EXECUTIONS * COMMANDS);
    }

    private void answer(String node, String text) {
        bench.follow("command c1 -> " + node + " ask");
        bench.world.port().respond(new Response(bench.at(node), bench.at("c1"), 0, new Reply(text)));
    }

    @Test
    void eachReplyHasANote() {
        StepNotes notes = bench.world.log().notes();
        notes.begin(true, "");
        answer("n3", "no");
        long replies = notes.take().stream().map(Note::about).filter(Note.REPLY::equals).count();
        notes.begin(false, "");
        assertEquals(1, replies);
    }

    @Test
    void clientsPickAnyNodeUntilServed() {
        answer("n3", "no");
        assertEquals(0.25, shareOfN3(ASKING), 0.05);
    }

    /** The probability is drawn per execution and averages one half. Other commands go to a random node. */
    @Test
    void clientsReturnToTheLastServingNode() {
        answer("n2", "yes");
        answer("n3", "yes");
        answer("n4", "no");
        assertEquals(0.5 + 0.5 * 0.25, shareOfN3(ASKING), 0.1);
    }

    @Test
    void aClientThatWasNotServedAsksAnyNode() {
        bench.follow("command c2 -> n3 ask");
        bench.world.port().respond(new Response(bench.at("n3"), bench.at("c2"), 0, new Reply("yes")));
        assertEquals(0.25, shareOfN3(ASKING), 0.05);
    }

    @Test
    void clientsDoNotReturnToACrashedNode() {
        answer("n3", "yes");
        bench.follow("crash n3");
        assertEquals(0, shareOfN3(ASKING));
    }

    @Test
    void commandsGoOnlyToClientFacingNodes() {
        Workload toN3 = new Workload() {
            @Override
            public Draw next(int count, Rng rng) {
                return new Draw("ask");
            }

            @Override
            public boolean addresses(String node) {
                return node.equals("n3");
            }
        };
        assertEquals(1, shareOfN3(toN3));
        bench.follow("crash n3");
        assertEquals(0, new CommandMove(toN3, 1).allow(1).count(bench.world), "it is down, and no other will do");
    }

    /** A workload without leaders consumes no extra random numbers, so its executions are unaffected. */
    @Test
    void aWorkloadWithoutLeadersDrawsNothingMore() {
        answer("n3", "yes");
        CommandMove move = new CommandMove((count, rng) -> new Workload.Draw("ask"), 2).allow(1);
        Rng rng = Rng.ofExecution(7, 0);
        Rng same = Rng.ofExecution(7, 0);
        move.at(bench.world, 0, rng);
        same.nextInt(2);
        assertEquals(same.nextLong(), rng.nextLong());
        assertTrue(move.count(bench.world) == 0);
    }
}
