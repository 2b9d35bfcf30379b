package dev.heddle.akka.process;

import akka.actor.ActorSystemImpl;
import akka.actor.ExtendedActorSystem;
import dev.heddle.akka.actor.ActorHost;
import dev.heddle.akka.internal.Conversions;
import dev.heddle.harness.schedule.Replacement;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.jvm.process.SimulatedProcess;
import java.util.List;
import java.util.function.Function;

/**
 * The actor systems of one process, with their network. Subclasses handle the differences between scenarios and tests.
 */
abstract class RemotingHost extends ActorHost {

    final SimulatedProcess process;
    NodeWire wire;

    RemotingHost(
            SimulatedProcess process, Function<Object, String> custom, Function<Object, List<Object>> corruptions) {
        super(process.jvm(), custom, corruptions);
        this.process = process;
    }

    /** Called when the application has created an actor system. */
    void created(ActorSystemImpl own) {
        wire.systemStarted(Conversions.shared(own.provider().getDefaultAddress()));
    }

    @Override
    public SimulatedProcess process(Node node) {
        return process;
    }

    /** Returns the transport of an actor system that is starting, or null if the system keeps its own. */
    Object connect(Object system, Object provider) {
        return port.replaces(Replacement.REMOTING) ? wire.connect((ExtendedActorSystem) system, provider) : null;
    }
}
