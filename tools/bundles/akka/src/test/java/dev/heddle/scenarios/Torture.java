package dev.heddle.scenarios;

import static dev.heddle.api.akka.Actors.node;

import akka.actor.Props;
import akka.actor.typed.javadsl.Adapter;
import dev.heddle.api.Client;
import dev.heddle.api.Commands;
import dev.heddle.api.EventKind;
import dev.heddle.api.Fault;
import dev.heddle.api.NodeSpec;
import dev.heddle.api.RandomSource;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.util.ArrayList;
import java.util.List;

/**
 * A scenario that combines many sources of nondeterminism: state machines, asks, stashes, timers, restarts, futures,
 * death watch, selections, typed actors, randomness and time.
 */
public final class Torture {
    static Scenario torture(Setup setup) {
        List<NodeSpec.Actor<?>> nodes = new ArrayList<>();
        for (int i = 1; i <= setup.nodes(); i++) {
            nodes.add(node("n" + i, TortureNode::new).state(TortureNode::handled));
        }
        return Scenario.of(nodes)
                .commands(new Anything())
                .tolerates(Fault.values())
                .weight(EventKind.CRASH_POINT, 0.05).weight(EventKind.EXCEPTION, 0.05)
                .weight(EventKind.STORAGE, 0.05).weight(EventKind.SKEW, 0.05);
    }

    /** Accepts any text as a command. */
    private static final class Anything implements Commands {
        @Override
        public String next(RandomSource rng) {
            return "command " + rng.between(0, 10 - 1);
        }

        @Override
        public Object message(String text, Client client) {
            return text;
        }
    }

    /** Returns the props with which a classic parent creates the typed child. */
    static Props typed() {
        return Adapter.props(TortureParts::typed);
    }
}
