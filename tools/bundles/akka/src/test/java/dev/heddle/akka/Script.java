package dev.heddle.akka;

import dev.heddle.harness.inject.Match;
import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.inject.fault.Recover;
import dev.heddle.harness.inject.phase.Boot;
import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.world.World;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Function;

/**
 * A strategy that boots every node and then performs scripted actions. After each action it runs all work within nodes,
 * then the messages between them. Timers fire only if the script says so.
 */
final class Script implements Strategy {
    private final Deque<Function<World, Action>> todo = new ArrayDeque<>();
    private int booted;
    private long seed = 1;
    private boolean eager = true;

    static Script start() {
        return new Script();
    }

    Script seed(long value) {
        seed = value;
        return this;
    }

    long seed() {
        return seed;
    }

    /** Sends a client command to n1. */
    Script command(String text) {
        return command("n1", text);
    }

    Script command(String node, String text) {
        todo.add(world -> new Command("c1", node, text));
        return this;
    }

    Script crash(String node) {
        todo.add(world -> new Crash(node));
        return this;
    }

    Script recover(String node) {
        todo.add(world -> new Recover(node));
        return this;
    }

    /** Executes the event on the given schedule line. */
    Script follow(String line) {
        todo.add(world -> {
            Action action = Match.EXACT.find(Faults.VOCABULARY.parse(line), world);
            if (action == null) {
                throw new AssertionError("not possible: " + line);
            }
            return action;
        });
        return this;
    }

    /** Fires the first armed timer. */
    Script fire() {
        todo.add(world -> world.timerCount() == 0 ? null : world.timer(0));
        return this;
    }

    /** Suspends deliveries until {@link #settle}. */
    Script hold() {
        todo.add(world -> {
            eager = false;
            return null;
        });
        return this;
    }

    Script settle() {
        todo.add(world -> {
            eager = true;
            return null;
        });
        return this;
    }

    @Override
    public Action choose(World world) {
        if (booted < world.size()) {
            return new Boot(world.nodes().get(booted++).name());
        }
        while (true) {
            Action next = eager ? pending(world) : null;
            if (next == null && !todo.isEmpty()) {
                next = todo.poll().apply(world);
            } else if (next == null) {
                return null;
            }
            if (next != null) {
                return next;
            }
        }
    }

    private static Action pending(World world) {
        if (!world.ready().isEmpty()) {
            return world.ready().get(0);
        }
        return world.network().activeCount() == 0 ? null : world.network().active(0).get(0);
    }
}
