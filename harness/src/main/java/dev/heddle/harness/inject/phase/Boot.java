package dev.heddle.harness.inject.phase;

import dev.heddle.harness.inject.NodeAction;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import java.util.function.UnaryOperator;

/** The first start of a node. */
public record Boot(String node) implements NodeAction, Event.Delivery {
    public static final Verb VERB = new Verb("boot n1", (form, rest) -> new Boot(form.name(rest)));

    @Override
    public String line() {
        return "boot " + node;
    }

    @Override
    public boolean faultFree() {
        return true;
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return node + " starts";
    }

    @Override
    public boolean possible(Node own) {
        return own.incarnation() == 0;
    }

    @Override
    public void applyTo(World world, Node own) {
        world.operator().start(own);
    }
}
