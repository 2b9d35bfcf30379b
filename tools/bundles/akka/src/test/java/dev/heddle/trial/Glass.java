package dev.heddle.trial;

import akka.actor.AbstractActor;
import java.security.Security;

/** An actor that is filled drop by drop and holds three drops. */
final class Glass extends AbstractActor {
    static final int HOLDS = 3;

    /** The security property that ends a hang. Each node has its own static fields and system properties. */
    static final String RELEASED = "glass.released";

    private final boolean spills;
    private final boolean hangs;
    private int drops;

    Glass(boolean spills, boolean hangs) {
        this.spills = spills;
        this.hangs = hangs;
    }

    int drops() {
        return drops;
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder().matchEquals("pour", pour -> poured()).build();
    }

    private void poured() {
        boolean loops = hangs;
        while (loops) {
            loops = Security.getProperty(RELEASED) == null;
        }
        if (drops < HOLDS || spills) {
            drops++;
        }
    }
}
