package dev.heddle.harness.inject.command;

import dev.heddle.harness.inject.ExternalAction;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.SessionPlan;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.support.text.Escapes;
import dev.heddle.harness.world.Operator;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import java.util.List;
import java.util.function.UnaryOperator;

/** A command sent by a client. Its delivery is a separate event. */
public record Command(String client, String node, String text) implements ExternalAction {
    public static final Verb VERB = new Verb("command c1 -> n1 TEXT", (form, rest) -> {
        int start = form.textStart(rest);
        // A space at either end of a command is always escaped, so these come from an editor.
        String text = rest.substring(start).trim();
        return form.pair(rest.substring(0, start - 1),
                (client, node) -> new Command(client, node, Escapes.unescape(text)));
    });

    /** Returns this command with the scenario's secrets masked. */
    public Command masked(Operator operator) {
        return new Command(client, node, operator.secrets().mask(text));
    }

    @Override
    public String line() {
        return "command " + client + " -> " + node + " " + Escapes.escape(text);
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return startsSession() ? node + " begins a session" : client + " asks " + node + " to " + shown.apply(text);
    }

    /** Returns true if the receiver is a client implemented in code, so that the command runs that code. */
    public boolean startsSession() {
        return SessionPlan.parse(text).isPresent();
    }

    @Override
    public List<Event> milderForms() {
        return SessionPlan.parse(text).stream().flatMap(plan -> plan.simpler().stream())
                .<Event>map(simpler -> new Command(client, node, simpler.text())).toList();
    }

    @Override
    public List<String> nodes() {
        return List.of(node);
    }

    @Override
    public boolean faultFree() {
        return true;
    }

    @Override
    public boolean possible(World world) {
        Node receiver = world.node(node);
        return receiver != null && world.client(client).node() == null && world.operator().accepts(receiver, text);
    }

    @Override
    public String blockedReason(World world) {
        return world.node(node) == null ? "unknown node " + node : "clients do not send this command to " + node;
    }

    @Override
    public void applyTo(World world) {
        world.operator().command(world.client(client), world.requireNode(node), text);
    }
}
