package dev.heddle.harness.fault;

import dev.heddle.harness.delivery.Node;
import dev.heddle.harness.event.Action;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.replay.ExternalAction;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.world.World;
import java.util.List;
import java.util.function.UnaryOperator;

/** Crash of a node, which loses its volatile state and unsynced records. */
public record Crash(String node) implements NodeAction {
    private static final Move MOVE = new Move.WhileBusy("crash", 0.0005, 0.025) {
        @Override
        public List<Event> insertions(List<String> nodes) {
            return nodes.stream().<Event>map(Crash::new).toList();
        }

        @Override
        public int count(World world) {
            return world.upCount();
        }

        @Override
        public Action at(World world, int i, Rng rng) {
            return new Crash(world.nodeThatIs(true, i).name());
        }
    };
    public static final FaultKind KIND = new FaultKind(
            "crash",
            List.of(new Verb(
                    "crash n1",
                    (form, rest) -> rest.indexOf(' ') < 0 ? new Crash(form.name(rest)) : CrashPoint.read(rest)),
                    Recover.VERB),
            List.of(MOVE, CrashPoint.MOVE, Recover.MOVE));

    @Override
    public String line() {
        return "crash " + node;
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return node + " crashes";
    }

    @Override
    public ExternalAction repair() {
        return new Recover(node);
    }

    @Override
    public boolean possible(Node own) {
        return own.up();
    }

    @Override
    public void applyTo(World world, Node own) {
        world.operator().crash(own);
    }
}
