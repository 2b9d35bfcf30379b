package dev.heddle.scenarios;

import akka.actor.Props;
import akka.actor.typed.javadsl.Adapter;
import dev.heddle.api.Commands;
import dev.heddle.api.NodeSpec;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.harness.fault.Faults;
import dev.heddle.harness.random.Rng;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A scenario that combines many sources of nondeterminism: state machines, asks, stashes, timers, restarts, futures,
 * death watch, selections, typed actors, randomness and time.
 */
public final class Torture {
    static Scenario torture(Setup setup) {
        List<NodeSpec<?, ?>> nodes = new ArrayList<>();
        for (int i = 1; i <= setup.nodes(); i++) {
            nodes.add(Scenario.node("n" + i, TortureNode::new).state(TortureNode::handled));
        }
        return Scenario.of(nodes)
                .commands(new Anything())
                .tolerates(Set.copyOf(Faults.ALL))
                .weight("crash-point", 0.05).weight("exception", 0.05).weight("storage", 0.05).weight("skew", 0.05);
    }

    /** Accepts any text as a command. */
    private static final class Anything implements Commands {
        @Override
        public String next(int count, Rng rng) {
            return "command " + rng.nextInt(10);
        }

        @Override
        public Object message(String text) {
            return text;
        }
    }

    /** Returns the props with which a classic parent creates the typed child. */
    static Props typed() {
        return Adapter.props(TortureParts::typed);
    }
}
