package dev.heddle.scenarios;

import static dev.heddle.api.akka.Actors.node;

import akka.actor.Actor;
import akka.actor.ActorRef;
import akka.actor.Props;
import dev.heddle.api.Client;
import dev.heddle.api.Commands;
import dev.heddle.api.Fault;
import dev.heddle.api.NodeSpec;
import dev.heddle.api.RandomSource;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.api.akka.NodeContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Named scenarios, selected by the option {@code case}. Commands are plain strings. */
abstract class Cases {
    private final Map<String, Function<NodeContext, Props>> cases = new LinkedHashMap<>();

    /** Adds a case whose nodes handle all messages with one function. */
    void add(String name, Function<NodeContext, BiConsumer<Scripted, Object>> body) {
        addProps(name, node -> Scripted.props(body.apply(node)));
    }

    /** Adds a case whose nodes are created from the given props. */
    void addProps(String name, Function<NodeContext, Props> props) {
        cases.put(name, props);
    }

    /** Returns the message formatter of a case, or null for the default. */
    Function<Object, String> written(String caseName) {
        return null;
    }

    /** Returns the configuration of Akka for a case. */
    String config(String caseName) {
        return "prio { mailbox-type = \"" + Messages.Prio.class.getName() + "\" }";
    }

    Scenario chosen(Setup setup) {
        String name = setup.option("case", "", "the case to run");
        Function<NodeContext, Props> props = cases.get(name);
        if (props == null) {
            throw new IllegalArgumentException("no such case; there are " + cases.keySet());
        }
        List<NodeSpec.Actor<?>> nodes = new ArrayList<>();
        for (int i = 1; i <= setup.nodes(); i++) {
            nodes.add(node("n" + i, props::apply).state(Actor.class, actor -> actor.self().path().name()));
        }
        return Scenario.of(nodes)
                .commands(new Texts())
                .messageText(written(name))
                .tolerates(Fault.common(setup))
                .config(config(name));
    }

    /** Returns the props of a child actor that handles all messages with {@code body}. */
    static Props child(BiConsumer<Scripted, Object> body) {
        return Scripted.props(body);
    }

    static void reply(Scripted me, Object answer) {
        me.getSender().tell(answer, me.getSelf());
    }

    static ActorRef none() {
        return ActorRef.noSender();
    }

    private static final class Texts implements Commands {
        @Override
        public String next(RandomSource rng) {
            return (rng.number() - 1) < 3 ? "go" : null;
        }

        @Override
        public Object message(String text, Client client) {
            return text;
        }
    }
}
