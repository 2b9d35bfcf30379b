package dev.heddle.jvm.statics;

import dev.heddle.harness.world.Port;
import dev.heddle.jvm.thread.AbstractProcess;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.SimulatedThread;

/** The source of random bits for the running code. Only a node's own code draws from the node's generator. */
public final class RandomBits {
    private RandomBits() {}

    /** Returns 64 uniform random bits. */
    public static long draw(Carrier carrier) {
        SimulatedThread running = carrier.running();
        if (running != null && !carrier.runsSharedInitializer()) {
            running.process().recordVariation();
        }
        if (carrier.initializer() != null && !carrier.runsSharedInitializer()) {
            return carrier.initializer().draw();
        }
        AbstractProcess process = carrier.process();
        if (running == null) {
            return StaticState.of(process).drawAside();
        }
        if (process.node() == null) {
            return process.drawAside();
        }
        Port port = carrier.runtime().world().port();
        port.calls().recordDraw(process.frames()::isChoosingAtRandom);
        return port.random().nextLong();
    }

    /** Returns 64 random bits without advancing the node's generator. */
    public static long drawAside(Carrier carrier) {
        boolean runsOwnCode = carrier.running() != null && carrier.initializer() == null;
        return runsOwnCode ? carrier.process().drawAside() : StaticState.of(carrier.process()).drawAside();
    }
}
