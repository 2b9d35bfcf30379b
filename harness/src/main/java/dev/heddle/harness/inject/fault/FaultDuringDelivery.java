package dev.heddle.harness.inject.fault;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Vocabulary;
import dev.heddle.harness.schedule.event.Arrive;
import dev.heddle.harness.schedule.event.Deliver;
import dev.heddle.harness.schedule.event.Fire;
import dev.heddle.harness.schedule.event.Handover;
import dev.heddle.harness.schedule.event.Run;
import dev.heddle.harness.world.Effect;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Pending;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A delivery with a fault in its handler.
 *
 * <p>The handler may end or wait before the fault happens, or the message may only reach its mailbox. The step is then
 * recorded as a plain delivery or arrival.
 */
final class FaultDuringDelivery implements Effect {
    private static final Vocabulary HANDOVERS = new Vocabulary(List.of(Deliver.VERB, Fire.VERB, Run.VERB));

    private final Pending pending;
    private final BiConsumer<World, Consumer<Boolean>> fault;
    private final Function<Handover, Event> intended;
    private boolean missed;
    private boolean onlyArrived;

    /**
     * @param fault prepares the fault, and later reports whether it happened
     * @param intended returns the event to record if the fault happens
     */
    FaultDuringDelivery(
            Pending pending, BiConsumer<World, Consumer<Boolean>> fault, Function<Handover, Event> intended) {
        this.pending = pending;
        this.fault = fault;
        this.intended = intended;
    }

    /** Returns the node that receives the delivery. */
    static String nodeOf(Handover handover) {
        return handover.nodes().get(0);
    }

    /** Parses a delivery that is part of another event's line. */
    static Handover read(Form form, String node, String line) {
        Handover handover = (Handover) HANDOVERS.parse(line);
        if (!nodeOf(handover).equals(form.name(node))) {
            throw new IllegalArgumentException("the fault targets '" + node + "', but the delivery is to '"
                    + nodeOf(handover) + "'; both must refer to the same node");
        }
        return handover;
    }

    @Override
    public void applyTo(World world) {
        fault.accept(world, happened -> {
            if (happened) {
                world.port().marks().refresh();
            }
            missed = !happened;
            onlyArrived = pending.isQueued();
        });
        world.perform(pending);
    }

    @Override
    public boolean mayMiss() {
        return true;
    }

    @Override
    public Event toEvent() {
        Handover handover = (Handover) pending.toEvent();
        if (!missed) {
            return intended.apply(handover);
        }
        return onlyArrived ? new Arrive(handover) : handover;
    }

    @Override
    public boolean hitsServers(World world) {
        return pending.receiver().isOnServer();
    }
}
