package dev.heddle.scenarios;

import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import dev.heddle.api.EventKind;
import dev.heddle.api.Property;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.api.States;
import dev.heddle.api.akka.ActorSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Scenarios with faulty code or settings, selected by the option {@code case}. */
public final class HostileScenarios {
    private final ActorSpec<Counter, Counter> counter = node("counter", n -> new Counter());
    private final Map<String, Supplier<Scenario>> scenarios = new TreeMap<>();

    static final class Counter extends AbstractActor {
        private final List<Object> list = new ArrayList<>();
        private int count;

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(any -> {
                count++;
                getSender().tell(count, getSelf());
            }).build();
        }
    }

    /** A command whose values are hard to format and parse. */
    record Odd(String text, double number, char sign, Object nothing) {}

    public HostileScenarios() {
        properties();
        commands();
        settings();
        nodes();
        states();
    }

    Scenario chosen(Setup setup) {
        return scenarios.get(setup.option("case", "", "the scenario").replace('-', ' ')).get();
    }

    /** Adds a healthy scenario with one change. */
    private void change(String name, UnaryOperator<Scenario> change) {
        scenarios.put(name, () -> change.apply(
                Scenario.of(counter).clientsSend(counter, rng -> "go").recoversWithin(Duration.ofSeconds(1), 1)));
    }

    private void properties() {
        change("a property changes the state", s -> s.always("p", states -> ++states.of(counter).count < 100));
        change("a property sends a message", s -> s.always("p", states -> {
            states.of(counter).getSelf().tell("from a property", akka.actor.ActorRef.noSender());
            return true;
        }));
        change("a property loops", s -> s.always("p", states -> {
            while (!Thread.currentThread().isInterrupted()) {
                states.of(counter);
            }
            throw new IllegalStateException("released after the test");
        }));
        change("a property sleeps for a day", s -> s.always("p", states -> {
            try {
                Thread.sleep(Duration.ofDays(1).toMillis());
            } catch (InterruptedException e) {
                return false;
            }
            return true;
        }));
        change("a property calls itself", s -> s.always("p", this::recurses));
        change("a property asserts", s -> s.always("p", states -> {
            throw new AssertionError("expected 1");
        }));
        change("a property has no name", s -> s.always(null, states -> true));
        change("a property has a strange name", s -> s.never("p\n# x, y", states -> states.of(counter).count > 1));
        change("a ready made property is given twice",
                s -> s.check(Property.noDeadLetters(), Property.noDeadLetters()));
        change("an optional property needs more time",
                s -> s.checkOnRequest(Property.repliesToEachCommand(Duration.ofMinutes(1))));
        change("a memory cannot be created", s -> s.always("p", () -> {
            throw new IllegalStateException("no memory");
        }, (memory, states) -> true));
    }

    private boolean recurses(States states) {
        return recurses(states);
    }

    private void commands() {
        command("a command has control characters", "a\0\n\r\t\u2028\ud800\"\\#");
        command("a command has odd values", new Odd("", Double.NaN, '\'', null));
        command("a command has two million characters", "x".repeat(2_000_000));
        change("a command calls itself", s -> s.clientsSend(counter, rng -> endless(List.of())));
    }

    /** Adds a scenario that fails after two commands, so that they are written to a schedule and read again. */
    private void command(String name, Object command) {
        change(name, s -> s.clientsSend(counter, rng -> command).never("p", states -> states.of(counter).count > 1));
    }

    private static Object endless(List<?> list) {
        return endless(List.of(list));
    }

    private void settings() {
        change("a million clients", s -> s.clients(1_000_000));
        change("two billion commands", s -> s.maxCommands(Integer.MAX_VALUE));
        change("a recovery phase of 1000 years", s -> s.recoversWithin(Duration.ofDays(365_000), 1));
        change("a share of 5", s -> s.recoversWithin(Duration.ofSeconds(1), 5));
        change("a negative weight", s -> s.weight(EventKind.CRASH, -1));
        change("a weight that is no number", s -> s.weight(EventKind.CRASH, Double.NaN));
        change("a negative clock skew", s -> s.maxClockSkew(Duration.ofSeconds(-1)));
        change("a configuration that cannot be read", s -> s.config("akka { ="));
        change("a configuration nested 20,000 deep", s -> s.config("a {".repeat(20_000) + "}".repeat(20_000)));
        change("a dispatcher with threads", s -> s.config(
                "akka.actor.default-dispatcher { type = PinnedDispatcher, executor = thread-pool-executor }"));
    }

    private void nodes() {
        scenarios.put("a process ends at once", () -> Scenario.processes(2, () -> {}));
        scenarios.put("a process ends after its work", () -> Scenario.processes(2, () -> Thread.sleep(1000)));
        scenarios.put("a node is null", () -> Scenario.of(counter, null));
        scenarios.put("a node has a line break", () -> Scenario.of(node("a\nb", n -> new Counter())));
        scenarios.put("an actor is created too early", () -> {
            Counter early = new Counter();
            return Scenario.of(node("n", n -> early));
        });
        scenarios.put("an actor is used twice", () -> {
            Counter[] only = new Counter[1];
            return Scenario.of(node("n", n -> only[0] == null ? only[0] = new Counter() : only[0]));
        });
        scenarios.put("a first message is null", () -> Scenario.of(counter.receivesFirst(n -> null)));
        scenarios.put("a thousand nodes", () -> Scenario.of(
                IntStream.range(0, 1_000).mapToObj(i -> node("n" + i, n -> new Counter())).toList()));
    }

    private void states() {
        state("a state is null", actor -> null);
        state("a state never ends", actor -> (Iterable<Integer>) Endless::new);
        state("a state contains itself", actor -> {
            actor.list.add(actor.list);
            return actor.list;
        });
    }

    /** Adds a scenario that fails at once, so that the state is written to a report. */
    private void state(String name, Function<Counter, Object> state) {
        ActorSpec<Counter, Object> node = node("n", n -> new Counter()).state(state);
        scenarios.put(name, () -> Scenario.of(node).never("p", states -> states.of(node) == null || true));
    }

    private static final class Endless implements Iterator<Integer> {
        @Override
        public boolean hasNext() {
            return true;
        }

        @Override
        public Integer next() {
            return 1;
        }
    }
}
